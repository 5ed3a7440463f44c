<?php
const BANK_URL = 'http://bank:12111/v1';
const BANK_KEY = 'sk_test_ferry';

/** The code is the HTTP status, or 0 if there was no answer. */
class BankError extends Exception
{
    public function __construct(string $message, int $status, public readonly bool $replayed)
    {
        parent::__construct($message, $status);
    }

    public function isRefusal(): bool
    {
        return in_array($this->getCode(), [400, 402], true);
    }
}

function bank_get(string $path, array $query = []): array
{
    return bank_request($query ? $path . '?' . http_build_query($query) : $path, []);
}

function bank_post(string $path, array $fields = [], ?string $key = null): array
{
    return bank_request($path, [
        CURLOPT_POSTFIELDS => http_build_query($fields),
        CURLOPT_HTTPHEADER => ['Idempotency-Key: ' . ($key ?? bin2hex(random_bytes(16)))],
    ]);
}

/** The newest object comes first. */
function bank_list(string $path, array $query = []): Generator
{
    do {
        $page = bank_get($path, $query + ['limit' => 100]);
        foreach ($page['data'] as $object) {
            $query['starting_after'] = $object['id'];
            yield $object;
        }
    } while ($page['has_more']);
}

function bank_request(string $path, array $options): array
{
    $curl = curl_init(BANK_URL . $path);
    curl_setopt_array($curl, $options + [
        CURLOPT_USERPWD => BANK_KEY . ':',
        CURLOPT_RETURNTRANSFER => true,
        CURLOPT_HEADER => true,
        CURLOPT_TIMEOUT => 4,
    ]);
    $answer = curl_exec($curl);
    if ($answer === false) {
        throw new BankError("no answer from the bank to $path: " . curl_error($curl), 0, false);
    }
    $status = curl_getinfo($curl, CURLINFO_RESPONSE_CODE);
    $headerSize = curl_getinfo($curl, CURLINFO_HEADER_SIZE);
    $body = json_decode(substr($answer, $headerSize), true);
    if ($status !== 200 || !is_array($body)) {
        $replayed = stripos(substr($answer, 0, $headerSize), 'Idempotent-Replayed: true') !== false;
        throw new BankError("the bank answers $path with $status", $status, $replayed);
    }
    return $body;
}
