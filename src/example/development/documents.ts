// The governor of the example province has approved this year's development plan and decorations list.
import type {Deps} from '#core'
import {toBuddhistCalendarYear} from '#modules/development/decoration/list.ts'
import {ensureDevelopmentDocument, yearlyDevelopmentDocument} from '#modules/development/document/document.actions.ts'
import {decorationListDocumentType, developmentPlanDocumentType} from '#modules/development/document/document.ts'
import {findUnitByName} from '#modules/personnel'
import {proposeYearlyDocument, signApprovalRequest} from '#services/approvals'
import {addDays, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'

export async function seedApprovedDevelopmentDocuments(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fiscalYear = fiscalYearOf(today)
  const unitId = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
  for (const [matter, year, day] of [
    [developmentPlanDocumentType, fiscalYear, addDays(fiscalYearStart(fiscalYear), 40)],
    [decorationListDocumentType, toBuddhistCalendarYear(today), today],
  ] as const) {
    const act = createBackdatedRunner(deps, day)
    const requestId = await act('hr-officer', async (tx, then) =>
      proposeYearlyDocument(
        tx,
        then,
        yearlyDevelopmentDocument,
        await ensureDevelopmentDocument(tx, {unitId, matter, year}),
        {
          route: 'governor',
          note: null,
        },
      ),
    )
    await act('governor', (tx, then) =>
      signApprovalRequest(tx, then, requestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
    )
  }
}
