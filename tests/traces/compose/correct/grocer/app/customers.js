// Nine customers. They try again after errors, and note for the audit what the shop told them.
const fs = require('fs');
const { sleep, request } = require('./common');

const [MILK, BREAD, EGGS, COFFEE, BERRIES, SALMON] = [1, 2, 3, 4, 5, 6];
const [EARLY, NOON, AFTERNOON, EVENING] = [1, 2, 3, 4];

class GivesUp extends Error {}

const think = (seconds) => sleep(seconds + Math.random() * 0.2);

class Customer {
  constructor(name) {
    this.name = name;
    this.patience = 12;
    this.notes = { name };
  }

  // Gives the answer, or null if the shop says no.
  async ask(method, path, body) {
    const headers = { 'Content-Type': 'application/json' };
    if (this.token) headers.Authorization = `Bearer ${this.token}`;
    const text = body ? JSON.stringify(body) : '';
    for (let tries = 1; tries <= 6; tries++) {
      const answer = await request(method, `http://proxy:8080${path}`, headers, text, this.patience)
        .catch(() => null);
      if (answer?.status === 200) return answer.body;
      if (answer?.status < 500) {
        console.log(`${this.name}: ${method} ${path}: ${answer.body.error}`);
        return null;
      }
      await think(tries);
    }
    throw new GivesUp(`${method} ${path} does not work`);
  }

  async need(method, path, body) {
    const answer = await this.ask(method, path, body);
    if (!answer) throw new GivesUp(`${method} ${path} was refused`);
    return answer;
  }

  put(product, quantity) {
    return this.need('PUT', `/baskets/${this.basket}/lines/${product}`, { quantity });
  }

  async shop(goods, wantedSlot) {
    this.token = (await this.need('POST', '/sessions', { name: this.name })).token;
    await this.need('GET', '/products');
    this.basket = (await this.need('POST', '/baskets')).id;
    for (const [product, quantity] of Object.entries(goods)) {
      await think(0.1);
      await this.put(product, quantity);
    }
    await this.need('GET', `/baskets/${this.basket}`);
    const free = (await this.need('GET', '/slots')).filter((slot) => slot.free > 0);
    const wanted = free.filter((slot) => slot.id === wantedSlot);
    for (const slot of [...wanted, ...free.reverse()]) {
      this.slot = (await this.ask('POST', `/slots/${slot.id}/hold`))?.slot_id;
      if (this.slot) return think(0.3);
    }
    throw new GivesUp('no slot is free');
  }

  see(order) {
    this.order = order;
    this.notes.order = order.id;
    if (['confirmed', 'picked', 'paid', 'delivered'].includes(order.state)) {
      this.notes.confirmedFor = order.total;
    }
  }

  async checkOut(wish = {}) {
    const path = `/baskets/${this.basket}/checkout`;
    this.see(await this.need('POST', path, { slot: this.slot, ...wish }));
    await think(0.3);
  }

  async pay(card = 'pm_card_visa') {
    const order = await this.ask('POST', `/orders/${this.order.id}/pay`, { card });
    if (order) this.see(order);
  }

  async look() {
    this.see(await this.need('GET', `/orders/${this.order.id}`));
    return this.order.state;
  }
}

// Each has the second of arrival, and what she does then.
const people = {
  // Waits for the van, and finds the eggs broken.
  ada: [0, async (me) => {
    await me.shop({ [MILK]: 2, [EGGS]: 1, [COFFEE]: 1 }, EARLY);
    await me.checkOut();
    await me.pay();
    if (!me.notes.confirmedFor) return;
    for (let looks = 0; looks < 15 && me.order.state !== 'delivered'; looks++) {
      await think(3);
      await me.look();
    }
    const refund = await me.ask('POST', `/orders/${me.order.id}/claims`, { product: EGGS });
    me.notes.refunded = refund?.amount;
  }],
  // His card is declined. He puts the salmon back, and takes another card.
  ben: [1.5, async (me) => {
    await me.shop({ [BREAD]: 1, [COFFEE]: 1, [SALMON]: 1 }, NOON);
    await me.checkOut();
    await me.pay('pm_card_chargeDeclined');
    await think(2);
    await me.put(SALMON, 0);
    await me.checkOut();
    await me.pay('pm_card_mastercard');
  }],
  // Looks for her card until the time is nearly up.
  cleo: [3, async (me) => {
    await me.shop({ [MILK]: 1, [SALMON]: 1 }, AFTERNOON);
    await me.checkOut();
    await think(12);
    await me.pay();
  }],
  // Remembers that he is out at noon.
  dev: [4.5, async (me) => {
    await me.shop({ [BREAD]: 2, [EGGS]: 2 }, NOON);
    await me.checkOut();
    await me.pay();
    await think(2);
    if (await me.look() !== 'confirmed' || !me.order.booking) return;
    const moved = await me.ask('POST', `/bookings/${me.order.booking.id}/move`, { slot: EVENING });
    me.notes.movedTo = moved?.slot_id;
  }],
  // Pays at the door, and soon presses the button again.
  eli: [6, async (me) => {
    me.patience = 4;
    await me.shop({ [MILK]: 6, [BERRIES]: 1 }, AFTERNOON);
    await me.checkOut({ atDoor: true });
  }],
  // Spends her points, and gets the last early place.
  fay: [8, async (me) => {
    await me.shop({ [COFFEE]: 2, [BERRIES]: 2 }, EARLY);
    await me.checkOut({ points: (await me.need('GET', '/account')).points });
    await me.pay();
  }],
  // Would like an early delivery too.
  gus: [11.5, async (me) => {
    await me.shop({ [BREAD]: 1, [SALMON]: 1 }, EARLY);
    await me.checkOut();
    await me.pay();
  }],
  // Changes her mind after she has paid.
  hana: [13, async (me) => {
    await me.shop({ [MILK]: 3, [EGGS]: 1 }, NOON);
    await me.checkOut({ points: 50 });
    await me.pay();
    await think(2);
    me.notes.triedToCancel = true;
    me.notes.cancelled = !!await me.ask('POST', `/orders/${me.order.id}/cancel`);
  }],
  // Never pays.
  ivo: [14.5, async (me) => {
    await me.shop({ [COFFEE]: 3 }, EVENING);
    await me.checkOut({ points: 20 });
  }],
};

async function visit([name, [arrival, act]]) {
  const me = new Customer(name);
  await think(arrival);
  try {
    await act(me);
  } catch (error) {
    if (!(error instanceof GivesUp)) throw error;
    console.log(`${name} gives up: ${error.message}`);
  }
  console.log(JSON.stringify(me.notes));
  return me.notes;
}

Promise.all(Object.entries(people).map(visit)).then((notes) => {
  fs.writeFileSync('/diary/notes.json', JSON.stringify(notes));
  process.exit(0);
});
