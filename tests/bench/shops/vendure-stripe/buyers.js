const { ask, buy, confirm } = require("./stripe");

buy(async (buyer) => {
  const headers = { "content-type": "application/json" };
  const mutate = async (step) => {
    const body = JSON.stringify({ query: `mutation { result: ${step} }` });
    const answer = await ask("http://shop:21300/shop-api", { method: "POST", headers, body });
    const token = answer.headers.get("vendure-auth-token");
    if (token) headers.authorization = "Bearer " + token;
    const error = answer.body.errors?.[0].message ?? answer.body.data.result.errorCode;
    if (error) throw new Error(error);
    return answer.body.data.result;
  };
  for (const step of [
    "addItemToOrder(productVariantId: 1, quantity: 1)",
    `setCustomerForOrder(input: {firstName: "B", lastName: "${buyer}", emailAddress: "buyer${buyer}@example.org"})`,
    'setOrderShippingAddress(input: {streetLine1: "Street 1", countryCode: "AT"})',
    "setOrderShippingMethod(shippingMethodId: [1])",
  ]) {
    await mutate(step + " { ... on ErrorResult { errorCode } }");
  }
  await confirm(await mutate("createStripePaymentIntent"));
  await new Promise((done) => setTimeout(done, 2000)); // so that faults also meet the webhook
});
