import type {Copy} from './copy.ts'

const sources = 'modules/personnel/order/draft/sources.http.test.ts'

export const ordersCopies: Copy[] = [
  {
    what: 'the number, title, type and unit in an entry of a draft order, from the position',
    follows: 'listener',
    test: sources,
  },
  {what: 'the name in the subject of a draft order, from the personnel file', follows: 'listener', test: sources},
  {
    what: 'the former position and salary that a draft order prints, from the personnel file',
    follows: 'derived',
    test: sources,
  },
  {
    what: 'the citation in a draft order, from the resolution and its meeting',
    follows: 'listener',
    test: 'modules/committee/resolution/order-request.http.test.ts',
  },
  {
    what: 'the people of a cancelling order, from the cancelled order',
    follows: 'derived',
    test: 'modules/personnel/order/draft/cancelling.http.test.ts',
  },
  {
    what: 'the staff list and the personnel file of a future date, and the promise of a position, from issued orders',
    follows: 'derived',
    test: 'modules/personnel/position/one-holder.http.test.ts',
  },
  {
    what: 'the former position, salary and terms of a submitted order, from the personnel file',
    stays: 'They are frozen for the signer. A later change of the file makes the request outdated.',
  },
  {
    what: 'the citation in a submitted order, from the resolution and its meeting',
    stays: 'It is frozen for the signer. A later change of the resolution makes the request outdated.',
  },
  {
    what: 'the heading and entries of a correcting order, from the original',
    stays: 'They are starting values for the correction, which replaces the whole original.',
  },
  {
    what: 'the entries of an order recorded from paper, from the position',
    stays: 'The order is signed already, and says what its paper says.',
  },
  {
    what: 'the date of a retirement order, from the personnel file',
    stays: 'HR states the date. The order warns as long as it differs from the date in the file.',
  },
  {
    what: 'the date of entry and the position in the file of a newcomer, from the draft appointment',
    stays: 'They are provisional, and the appointment replaces them when it takes effect.',
  },
  {
    what: 'the pay group and insurance of a renewed contract, from the previous contract',
    stays: 'They are copied when the order takes effect, and are then terms of the new contract.',
  },
  {
    what: 'the end of a mandate, from the date of retirement of its holder',
    stays: 'The mandate is fixed when its order is issued, and ends earlier when its holder leaves.',
  },
  {what: 'the signer of an order, from its approval', stays: 'The signature freezes the name and the position.'},
  {
    what: 'the positions that are proposed for a new register, from the personnel files',
    stays: 'They are starting values. Afterwards the position register is the source.',
  },
]
