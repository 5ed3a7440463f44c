// Two buyers want the last lamp, APART_MS apart. A buyer gives up at the first refusal or error.
/* global fetch */
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

// `checkout` gets a function that posts JSON to the shop, and the number of the buyer.
module.exports = (checkout, headers = {}) => {
  const post = async (path, body = {}) => {
    const answer = await fetch("http://shop:21300" + path, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify(body),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${answer.status} ${text.slice(0, 300)}`);
    return JSON.parse(text);
  };
  for (const buyer of [0, 1]) {
    sleep(1000 + buyer * process.env.APART_MS)
      .then(() => checkout(post, buyer))
      .then(
        () => console.log(`buyer ${buyer} has bought the lamp`),
        (error) => console.log(`buyer ${buyer}: ${error.message}`),
      );
  }
};
