// Simulates HR notifying the NACC, sometimes late, whenever an order fills or vacates a position whose holder must
// declare assets.
import assert from 'node:assert/strict'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import type {Day} from '../model/days.ts'
import {affectsAssetDeclaringPost, buildPostChangeNoticeDuty} from '../model/openness.ts'
import type {ExpectedLegalDuty, Order} from '../model/records.ts'
import {type SimulatedOffice, type Story, workDayAfter} from '../office.ts'

async function findPostChange({db}: SimulatedOffice, {href, kind, person}: Order): Promise<string> {
  const row = await db.selectFrom('postChange').select('id').where('orderId', '=', idFromPath(href)).executeTakeFirst()
  assert(row, `the order ${kind} of the ${person.post} is not listed for the NACC`)
  return `/integrity/post-changes/${row.id}`
}

export const postChangesStory: Story = async function* (office, dice) {
  const {model} = office
  const notices = new Map<Order, {href: string; duty: ExpectedLegalDuty; sendOn: Day}>()
  while (true) {
    yield workDayAfter(office.today)
    for (const order of model.orders.filter((each) => affectsAssetDeclaringPost(each) && !notices.has(each))) {
      const href = await findPostChange(office, order)
      const sendOn = workDayAfter(office.today, dice.between(1, 4))
      notices.set(order, {href, duty: model.owe(buildPostChangeNoticeDuty(order)), sendOn})
      model.matters.set(href, {title: order.person.name, list: '/integrity/interests', owners: () => ['hr']})
    }
    for (const [{kind, effectiveOn}, {href, duty, sendOn}] of notices) {
      if (kind === 'move-in' && office.today === workDayAfter(effectiveOn, 2))
        await office.fill('officer', `${href}/declaration`, {affirmed: 'yes', declaredOn: office.typedToday})
      if (sendOn !== office.today) continue
      await office.fill('officer', `${href}/notice`, {naccToldOn: office.typedToday, naccLetter: office.nextLetter()})
      duty.doneOn = office.today
      model.matters.delete(href)
      office.note('notice to the NACC')
    }
  }
}
