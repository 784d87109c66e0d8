import type {ExecutionContext} from 'ava'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {orderHeadingInput, orderLineInput} from '../../../support/modules/personnel/orders.ts'
import {testSignerName} from '../../../support/services/moving-in/case.ts'
import {createFormSubmitterForLink} from '../linked-form.ts'
import type {RuleTestCases} from '../row.ts'

const rule = 'prime-minister/gift-reported'
const ruling = {ruling: 'returned', decidedByName: testSignerName}

/** A gift that was received on 1 January 2027 and reported on paper on 4 January. */
async function reportedGift(t: ExecutionContext) {
  const {deps, officer: owner, accused} = await setUpComplaintCaseOffice(t)
  const {location} = await owner.post(`/integrity/gifts/officials/${accused.officialId}/from-paper`, {
    what1: 'ผ้าไหม',
    value1: '5,000',
    giver: 'ร้านโขงทอง',
    giverIs: 'connected',
    occasion: 'ปีใหม่',
    receivedOn: '2027-01-01',
    doneOn: '2027-01-04',
  })
  return {deps, owner, formOf: (name: string) => createFormSubmitterForLink(t, owner, `${location}/${name}`)}
}

/** Sets up an order of 5 January 2027 that promotes a shareholder to an NACC-designated position from 10 January. */
async function promotion(t: ExecutionContext) {
  const {deps, officer: owner, accused, province, bySystem} = await setUpComplaintCaseOffice(t)
  await bySystem(async (tx) => {
    const id = await draftOrderFromExternalOriginal(tx, deps, province, orderHeadingInput({kind: 'promote'}))
    await addOrderLine(
      tx,
      id,
      orderLineInput(accused.officialId, {
        toPositionTitle: 'ผู้อำนวยการกอง',
        toPositionType: 'อำนวยการ',
        toPositionLevel: 'ต้น',
      }),
    )
    await putRecordedOrderInForce(tx, deps, id, {version: 1})
    await applyOrder(tx, id)
  })
  await createFormSubmitterForLink(t, owner, `/integrity/interests/officials/${accused.officialId}/new`).send({
    nature: 'shares',
    party: 'บริษัท โขงทอง จำกัด',
  })
  return {deps, owner}
}

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule,
      step: 'complete report',
      async arrange(t) {
        const {formOf, ...office} = await reportedGift(t)
        await formOf('completeness').send({itemsMissing: 'value'})
        await formOf('settlement').send({outcome: 'returned'})
        return {...office, dueOn: '2027-01-31', perform: (completedOn, form) => form.send({completedOn})}
      },
    },
    {
      rule,
      step: 'order',
      async arrange(t) {
        const {formOf, ...office} = await reportedGift(t)
        return {
          ...office,
          dueOn: '2027-02-03',
          async perform(decidedOn, form) {
            await form.send({...ruling, decidedOn})
            await formOf('settlement').send({outcome: 'returned'})
          },
        }
      },
    },
    {
      rule,
      step: 'return',
      async arrange(t) {
        const {formOf, ...office} = await reportedGift(t)
        await formOf('paper-decision').send({...ruling, decidedOn: '2027-01-06'})
        return {
          ...office,
          dueOn: '2027-02-05',
          perform: (settledOn, form) => form.send({outcome: 'returned', settledOn}),
        }
      },
    },
    {
      rule: 'anti-corruption/post-change-notified',
      arrange: async (t) => ({
        ...(await promotion(t)),
        dueOn: '2027-02-04',
        perform: (naccToldOn, form) => form.send({naccToldOn, naccLetter: 'มห 0017/5'}),
      }),
    },
    {
      rule: 'anti-corruption/interests-given-up',
      arrange: async (t) => ({
        ...(await promotion(t)),
        dueOn: '2027-02-09',
        perform: (givenUpOn, form) => form.send({givenUpOn, reason: 'ขายหุ้น'}),
      }),
    },
  ],
  breaches: [],
  enforced: [],
}
