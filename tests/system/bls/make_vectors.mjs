// Writes noble_vectors.txt, with @noble/curves 1.8.1 (MIT, by Paul Miller) installed beside it:
//
//   node make_vectors.mjs >noble_vectors.txt
//
// Each line has what that library says (valid or invalid), a public key, a message and a signature.
import { bls12_381 as bls } from '@noble/curves/bls12-381';
import { createHash } from 'node:crypto';

const hex = (bytes) => Buffer.from(bytes).toString('hex');
const hash = (text) => createHash('sha256').update(text).digest();
const { ProjectivePoint: Point } = bls.G1;

function print(key, message, signature) {
  let isValid = false;
  try {
    isValid = bls.verifyShortSignature(signature, message, key, { DST: 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_' });
  } catch {
    // It is no point of the group.
  }
  console.log(isValid ? 'valid' : 'invalid', hex(key), hex(message), hex(signature));
}

for (let i = 0; i < 12; ++i) {
  const secret = BigInt(`0x${hex(hash(`key ${i}`))}`) % bls.params.r;
  const key = bls.getPublicKeyForShortSignatures(secret);
  const message = Buffer.alloc(1 + 7 * i, hash(`message ${i}`));
  const signature = bls.signShortSignature(message, secret, { DST: 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_' });
  print(key, message, signature);
  const point = Point.fromHex(signature);
  // The point (0, 2) has order 3. Adding it changes no pairing, so only the subgroup check refuses the sum.
  const outside = point.add(new Point(0n, 2n, 1n)).toAffine();
  const flags = outside.y * 2n > bls.fields.Fp.ORDER ? 5n : 4n;
  const wrong = [point.negate().toRawBytes(), point.add(Point.BASE).toRawBytes(),
    Buffer.from((outside.x + (flags << 381n)).toString(16), 'hex')];
  print(key, message, wrong[i % wrong.length]);
}
