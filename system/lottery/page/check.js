// Computes the number of a draw again, in your browser, from the record on its page.
//
// The bytes of a draw are its seed as text, the 32 bytes of the root, and the 32 bytes of the beacon's
// value, or the SHA-256 of that value if it is a signature. Block k is the SHA-256 of these bytes and
// of k as four bytes. Each digit takes the next four bytes of the blocks, as a number w with its high
// byte first: w is left out if it is 4,294,967,290 or more, and else the digit is w mod 10.
'use strict';

(function () {
  const sha256 = async (bytes) => [...new Uint8Array(await crypto.subtle.digest('SHA-256', new Uint8Array(bytes)))];
  const from_hex = (text) => text.match(/../g).map((pair) => parseInt(pair, 16));
  const shown = (id) => document.getElementById(id).textContent;

  async function number_of(seed, root, beacon) {
    const bytes = [...seed, ...root, ...(beacon.length === 32 ? beacon : await sha256(beacon))];
    let digits = '';
    for (let k = 0; digits.length < 6; ++k) {
      const block = new DataView(new Uint8Array(await sha256([...bytes, 0, 0, 0, k])).buffer);
      for (let at = 0; at < 32; at += 4) {
        digits += block.getUint32(at) < 4294967290 ? block.getUint32(at) % 10 : '';
      }
    }
    return digits.slice(0, 6);
  }

  async function check() {
    const line = document.getElementById('checked');
    if (!line || !crypto.subtle) { return; }
    const seed = [...new TextEncoder().encode(shown('seed'))];
    const is_promised = String(await sha256(seed)) === String(from_hex(shown('commitment')));
    const number = await number_of(seed, from_hex(shown('root')), from_hex(shown('beacon')));
    const is_right = is_promised && number === shown('drawn');
    line.className = is_right ? 'message good' : 'message';
    line.textContent = !is_promised ? 'This seed does not have the SHA-256 that was published.' :
      `Your browser has computed ${number} from this record. That is ${is_right ? '' : 'NOT '}the number that was drawn.`;
  }

  check();
  document.addEventListener('renewed', check);  // site.js has loaded the page again
})();
