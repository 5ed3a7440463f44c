const { key, region, variant } = require("./seeded.json");

require("./buy")(
  async (post, buyer) => {
    const items = [{ variant_id: variant, quantity: 1 }];
    const { cart } = await post("/store/carts", { region_id: region, email: `buyer${buyer}@example.org`, items });
    const { payment_collection: payment } = await post("/store/payment-collections", { cart_id: cart.id });
    await post(`/store/payment-collections/${payment.id}/payment-sessions`, { provider_id: "pp_system_default" });
    const result = await post(`/store/carts/${cart.id}/complete`);
    if (result.type !== "order") throw new Error(result.error.message);
  },
  { "x-publishable-api-key": key },
);
