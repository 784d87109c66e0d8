// The heads of three audited agencies. The demo accounts do not include any, and somebody has to answer for them.

import {console as consoleActor, type Deps, transact} from '#core'
import {unitNamed} from '#modules/personnel'
import {confirmGrant, grantRole, makeAccount} from '#services/accounts'
import {addMonths, fiscalYearOf, fiscalYearStart} from '#thai'
import {actingOn} from '../acting.ts'
import type {Desk} from './engagement-deeds.ts'

const heads = [
  {account: 'works-head', called: 'โยธาธิการและผังเมืองจังหวัดมุกดาหาร', unit: 'ยผจ.มห'},
  {account: 'health-head', called: 'นายแพทย์สาธารณสุขจังหวัดมุกดาหาร', unit: 'สสจ.มห'},
  {account: 'disaster-head', called: 'หัวหน้าสำนักงานป้องกันและบรรเทาสาธารณภัยจังหวัดมุกดาหาร', unit: 'ปภจ.มห'},
] as const

/** Who answers for an agency, by its name. An agency that does not exist does not answer. */
export const desks: Record<string, Desk> = {
  สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร: {head: 'works-head', contact: ''},
  สำนักงานสาธารณสุขจังหวัดมุกดาหาร: {head: 'health-head', contact: ''},
  สำนักงานป้องกันและบรรเทาสาธารณภัยจังหวัดมุกดาหาร: {head: 'disaster-head', contact: ''},
  สำนักงานจังหวัดมุกดาหาร: {head: 'head-of-office', contact: ''},
  สำนักงานคลังจังหวัดมุกดาหาร: {head: 'unit-head', contact: 'unit-contact'},
}

export async function agencyHeads(deps: Deps): Promise<void> {
  const actor = consoleActor('demo')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const today = deps.clock.today()
  const fromDay = addMonths(fiscalYearStart(fiscalYearOf(today) - 2), -3)
  for (const {account, called, unit} of heads) {
    const grant = await transact(deps, caller, async (tx) => {
      const id = await makeAccount(tx, {accountName: account, name: called, officialId: null, lang: 'th'})
      const scopeId = (await unitNamed(tx.db, unit))?.id ?? null
      return grantRole(tx, id, {role: 'unit-head', scopeKind: 'unit', scopeId, fromDay, toDay: null, reason: null})
    })
    const waiting = await deps.db
      .selectFrom('roleGrant')
      .select(['version', 'awaitsSecond'])
      .where('id', '=', grant)
      .executeTakeFirstOrThrow()
    if (waiting.awaitsSecond) await actingOn(deps, today)('governor', (tx) => confirmGrant(tx, grant, waiting))
  }
}
