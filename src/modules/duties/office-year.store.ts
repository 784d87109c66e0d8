import type {Deps, Reader} from '#core'
import {Refusal} from '#lib'
import type {DutyPeriodData} from '#modules/compliance'
import {findGiftPolicyDeclarationDate} from '#modules/integrity'
import type {DutyTable} from './duty.ts'
import {findEthicsYear} from './ethics/ethics.store.ts'
import {isProvinceEthicsReportEnabled} from './ethics/ethics.work.ts'
import {loadChecklist} from './list/list.ts'
import {findPublishingDeadline, listItaPhases} from './openness/disclosure.ts'
import {loadOpennessComplianceFacts, summarisePublications} from './openness/year-facts.ts'

type Year = DutyPeriodData<DutyTable>

export async function loadEthicsComplianceFacts({ownerId, fiscalYear, endsOn, row}: Year, {db}: Deps) {
  if (row?.destroyedOn) return null
  const published = await loadOpennessComplianceFacts(db, ownerId, fiscalYear)
  return {
    ...published,
    disclosureItemsUnpublished: published.disclosureItemsUnpublished ?? undefined,
    fiscalYearEndsOn: endsOn,
    reportsItself: await isProvinceEthicsReportEnabled(db, {fiscalYear}),
    ethicsReportSentOn: (row && (await findEthicsYear(db, row.id))?.sentOn) ?? null,
    giftPolicyDeclaredOn: await findGiftPolicyDeclarationDate(db, ownerId, fiscalYear),
  }
}

/**
 * Loads the rule facts on a year's public disclosures. If the duty year has not been opened, every checklist item
 * counts as unpublished.
 */
export async function loadDisclosureComplianceFacts({fiscalYear, row, day}: Year, deps: Deps) {
  if (row?.destroyedOn) return null
  if (row) {
    const {closesOn, unpublished, latest} = await summarisePublications(deps.db, row, day)
    return {
      disclosureClosesOn: closesOn,
      disclosureItemsUnpublished: unpublished.length,
      disclosureCompletedOn: unpublished.length === 0 && latest ? latest.publishedOn : null,
    }
  }
  try {
    const {head, items} = loadChecklist(deps, 'openness', fiscalYear)
    const closesOn =
      findPublishingDeadline(listItaPhases({...head, fiscalYear})) ??
      items
        .map(({dueOn}) => dueOn)
        .sort()
        .at(-1)
    return {disclosureClosesOn: closesOn, disclosureItemsUnpublished: items.length}
  } catch (error) {
    // The year has no valid checklist file. Its page reports that, so no facts are returned here.
    if (error instanceof Refusal) return null
    throw error
  }
}

export const findPmqaSubmission = (db: Reader, dutyId: string) =>
  db
    .selectFrom('pmqaAssessment')
    .select(['state', 'submittedOn', 'firstSubmittedOn'])
    .where('dutyId', '=', dutyId)
    .executeTakeFirst()

/**
 * Loads the dates that compliance rules need to check that a year's PMQA (management quality) assessment was submitted
 * in time. The first submission counts, even if the assessment was amended later.
 */
export async function loadPmqaComplianceFacts({endsOn, row}: Year, {db}: Deps) {
  if (row?.destroyedOn) return null
  const assessment = row && (await findPmqaSubmission(db, row.id))
  return {fiscalYearEndsOn: endsOn, submittedOn: assessment?.firstSubmittedOn ?? assessment?.submittedOn ?? null}
}
