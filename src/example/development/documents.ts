// The governor of the example province has approved this year's development plan and decorations list.
import type {Deps} from '#core'
import {thisYear} from '#modules/development/decoration/list.ts'
import {beginDocument, proposeDocument} from '#modules/development/document/document.actions.ts'
import {listMatter, planMatter} from '#modules/development/document/document.ts'
import {unitNamed} from '#modules/personnel'
import {sign} from '#services/approvals'
import {addDays, fiscalYearOf, fiscalYearStart} from '#thai'
import {actingOn} from '../acting.ts'

export async function documentsDemo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fiscalYear = fiscalYearOf(today)
  const unitId = (await unitNamed(deps.db, 'จ.มห'))?.id ?? ''
  for (const [matter, year, day] of [
    [planMatter, fiscalYear, addDays(fiscalYearStart(fiscalYear), 40)],
    [listMatter, thisYear(today), today],
  ] as const) {
    const act = actingOn(deps, day)
    const requestId = await act('hr-officer', async (tx, then) =>
      proposeDocument(tx, then, await beginDocument(tx, {unitId, matter, year}), {route: 'governor', note: null}),
    )
    await act('governor', (tx, then) =>
      sign(tx, then, requestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
    )
  }
}
