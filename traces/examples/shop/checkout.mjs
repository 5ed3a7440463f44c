// A load test of the shop: k6 run checkout.mjs
/* global __VU */
import http from 'k6/http';
import { check, sleep } from 'k6';

export const options = { vus: 200, duration: '5m', thresholds: { checks: ['rate==1'] } };

export default function () {
  sleep(3 * Math.random());
  const response = http.post(`http://localhost:8080/buyer${__VU}`);
  check(response, { 'sold, or sold out': (it) => it.status === 200 || it.status === 409 });
}
