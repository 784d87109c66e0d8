// Two years of one duty in the example province: the last one finished and closed, this one under way.

import {inWork, type Parts, type Work} from '#core'
import {clockOn} from '#lib'
import {type DutyKind, dutyById, itemsOf} from '#modules/duties'
import type {DutyTable, ItemTable} from '#modules/duties/duty.ts'
import {addEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {drawLive} from '#modules/duties/evidence/live.ts'
import {assignItems, finishItem} from '#modules/duties/item/item.actions.ts'
import {closeDuty, openDuty} from '#modules/duties/year/year.actions.ts'
import {unitNamed} from '#modules/personnel'
import {actorNamed} from '#services/accounts'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'

/** Acts as an account of the example on a day. */
export const actingOn =
  (all: Parts, account: string) =>
  async <T>(day: Day, act: (work: Work, parts: Parts) => Promise<T>): Promise<T> => {
    const [parts, actor] = [{...all, clock: clockOn(day)}, await actorNamed(all, account)]
    const caller = {actor, ability: await all.abilityOf(actor), address: null, requestId: null}
    return inWork(parts, caller, (work) => act(work, parts))
  }

/** By the live page that its list offers, else by a link. */
async function finish(work: Work, parts: Parts, {id, unitId, code, title, page, yearsBack}: ItemTable, year: number) {
  const live = {form: 'page', page: page ?? '', fiscalYear: year - yearsBack} as const
  const link = {form: 'link', title, url: `https://www.example.org/${year}/${encodeURIComponent(code)}`} as const
  await addEvidence(work, parts, id, (await drawLive(parts, work.db, unitId, live)) ? live : link)
  await finishItem(work, id)
}

/** `account` keeps the duty and owns its items. `fill` writes the records of a year once it is open. */
export async function exampleYears(
  all: Parts,
  kind: DutyKind,
  account: string,
  fill?: (duty: DutyTable) => Promise<unknown>,
): Promise<{last: string; now: string}> {
  const [on, today] = [actingOn(all, account), all.clock.today()]
  const [year, unitId] = [fiscalYearOf(today), (await unitNamed(all.db, 'จ.มห'))?.id ?? '']
  const open = (fiscalYear: number) =>
    on(addDays(fiscalYearStart(fiscalYear), 5), async (work, parts) => {
      const id = await openDuty(work, parts, {unitId, kind, fiscalYear, copy: true})
      const ids = (await itemsOf(work.db, id)).flatMap((item) => (item.ownerId ? [] : [item.id]))
      if (ids.length > 0) await assignItems(work, id, ids, work.actor.accountId ?? '')
      return id
    })
  const last = await open(year - 1)
  await fill?.(await dutyById(all.db, last))
  const now = await open(year)
  await fill?.(await dutyById(all.db, now))
  const [done, begun] = [await itemsOf(all.db, last), await itemsOf(all.db, now)]
  const due = [
    ...done.map((item) => ({item, of: year - 1})),
    ...begun.filter(({dueOn}) => dueOn < today).map((item) => ({item, of: year})),
  ]
  for (const [day, some] of Map.groupBy(due, ({item}) => (item.dueOn < today ? item.dueOn : today)))
    await on(day, async (work, parts) => {
      for (const {item, of} of some) await finish(work, parts, item, of)
    })
  await on(today, (work, parts) => closeDuty(work, parts, last))
  return {last, now}
}
