// Seeds two fiscal years of an annual duty in the example province. Last year's checklist is finished and closed, and
// this year's is in progress.

import {type Deps, type Tx, transact} from '#core'
import {type DutyKind, dutyById, listDutyItems} from '#modules/duties'
import type {DutyItemTable, DutyTable} from '#modules/duties/duty.ts'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {assignDutyItems, finishDutyItem} from '#modules/duties/item/item.actions.ts'
import {closeDutyYear, openDutyYear} from '#modules/duties/year/year.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {addDays, addMonths, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {capDateAtToday, createBackdatedDeps, isTodayOrEarlier, loadDemoCallerByUsername} from '../acting.ts'

/**
 * Returns a function that runs an action in a transaction as the demo user `account`, with the clock set to a given
 * date.
 */
export const createDatedAccountActionRunner =
  (all: Deps, account: string) =>
  async <T>(day: Day, act: (tx: Tx, deps: Deps) => Promise<T>): Promise<T> => {
    const deps = createBackdatedDeps(all, day)
    const caller = await loadDemoCallerByUsername(all, account)
    return transact(deps, caller, (tx) => act(tx, deps))
  }

/**
 * Marks one checklist item of an annual duty as done. The evidence is the page that Mukda generates for the item or, if
 * that page is empty, a web link.
 */
async function completeItem(
  tx: Tx,
  deps: Deps,
  {id, unitId, code, title, page, yearsBack}: DutyItemTable,
  year: number,
) {
  const live = {form: 'page', page: page ?? '', fiscalYear: year - yearsBack} as const
  const link = {form: 'link', title, url: `https://www.example.org/${year}/${encodeURIComponent(code)}`} as const
  await addDutyEvidence(tx, deps, id, (await generateLivePage(deps, tx.db, unitId, live)) ? live : link)
  await finishDutyItem(tx, id)
}

/**
 * Seeds last year and this year of a duty. `account` manages the duty and owns its items. `fill` adds a year's records
 * once that year is open.
 */
export async function seedDutyYears(
  all: Deps,
  kind: DutyKind,
  account: string,
  fill?: (duty: DutyTable) => Promise<unknown>,
): Promise<{last: string; now: string}> {
  const on = createDatedAccountActionRunner(all, account)
  const today = all.clock.today()
  const year = fiscalYearOf(today)
  const unitId = (await findUnitByName(all.db, 'จ.มห'))?.id ?? ''
  const open = (fiscalYear: number) =>
    on(addDays(fiscalYearStart(fiscalYear), 5), async (tx, deps) => {
      const id = await openDutyYear(tx, deps, {unitId, kind, fiscalYear, copy: true})
      const ids = (await listDutyItems(tx.db, id)).flatMap((item) => (item.ownerId ? [] : [item.id]))
      if (ids.length > 0) await assignDutyItems(tx, id, ids, tx.actor.accountId ?? '')
      return id
    })
  const last = await open(year - 1)
  await fill?.(await dutyById(all.db, last))
  const now = await open(year)
  await fill?.(await dutyById(all.db, now))
  const done = await listDutyItems(all.db, last)
  const begun = await listDutyItems(all.db, now)
  // Close the previous fiscal year only from January, because its reports are still being written until the end of
  // December.
  const closes = isTodayOrEarlier(all, addMonths(fiscalYearStart(year), 3))
  const due = [
    ...done.filter(({dueOn}) => closes || dueOn < today).map((item) => ({item, of: year - 1})),
    ...begun.filter(({dueOn}) => dueOn < today).map((item) => ({item, of: year})),
  ]
  for (const [day, some] of Map.groupBy(due, ({item}) => capDateAtToday(all, item.dueOn)))
    await on(day, async (tx, deps) => {
      for (const {item, of} of some) await completeItem(tx, deps, item, of)
    })
  if (closes) await on(today, (tx, deps) => closeDutyYear(tx, deps, last))
  return {last, now}
}
