<?php
// Asks each of the other services, and leaves a file for nginx.
$word = trim(file_get_contents('/run/secrets/word'));
$postgres = pg_connect("host=postgres user=shop dbname=postgres password=$word") ?: exit('no PostgreSQL');
pg_query($postgres, 'INSERT INTO visits VALUES (now())') ?: exit('no table');
$mariadb = (new mysqli('mariadb', 'shop', $word, 'shop'))->query('SELECT DATABASE()')->fetch_column();
$redis = fsockopen('redis', 6379) ?: exit('no Redis');
fwrite($redis, "*1\r\n$4\r\nPING\r\n");
$bank = curl_init('https://api.stripe.com/v1/balance');
curl_setopt_array($bank, [CURLOPT_USERPWD => 'sk_test_1:', CURLOPT_RETURNTRANSFER => true, CURLOPT_TIMEOUT => 5]);
$balance = json_decode(curl_exec($bank) ?: exit(curl_error($bank)))->object;
$receipt = fopen('/var/www/html/media/receipt', 'c');
fwrite($receipt, "kept\n") && fsync($receipt);
echo "all answer: $mariadb ", trim(fgets($redis)), " $balance $word\n";
