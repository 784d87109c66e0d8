import type {Deps, Reader} from '#core'
import {Refusal} from '#lib'
import type {PeriodRead} from '#modules/compliance'
import {giftPolicyDeclaredOn} from '#modules/integrity'
import type {DutyTable} from './duty.ts'
import {ethicsYearOf} from './ethics/ethics.store.ts'
import {reportsItself} from './ethics/ethics.work.ts'
import {listFor} from './list/list.ts'
import {publishingEnd, windowsOf} from './openness/disclosure.ts'
import {opennessFacts, publicationsOf} from './openness/year-facts.ts'

type Year = PeriodRead<DutyTable>

export async function ethicsFacts({ownerId, fiscalYear, endsOn, row}: Year, {db}: Deps) {
  if (row?.destroyedOn) return null
  const published = await opennessFacts(db, ownerId, fiscalYear)
  return {
    ...published,
    disclosureItemsUnpublished: published.disclosureItemsUnpublished ?? undefined,
    fiscalYearEndsOn: endsOn,
    reportsItself: await reportsItself(db, {fiscalYear}),
    ethicsReportSentOn: (row && (await ethicsYearOf(db, row.id))?.sentOn) ?? null,
    giftPolicyDeclaredOn: await giftPolicyDeclaredOn(db, ownerId, fiscalYear),
  }
}

/**
 * Loads the rule facts on a year's public disclosures. If the duty year has not been opened, every checklist item
 * counts as unpublished.
 */
export async function disclosureFacts({fiscalYear, row, day}: Year, deps: Deps) {
  if (row?.destroyedOn) return null
  if (row) {
    const {closesOn, unpublished, latest} = await publicationsOf(deps.db, row, day)
    return {
      disclosureClosesOn: closesOn,
      disclosureItemsUnpublished: unpublished.length,
      disclosureCompletedOn: unpublished.length === 0 && latest ? latest.publishedOn : null,
    }
  }
  try {
    const {head, items} = listFor(deps, 'openness', fiscalYear)
    const closesOn =
      publishingEnd(windowsOf({...head, fiscalYear})) ??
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

export const submissionOf = (db: Reader, dutyId: string) =>
  db
    .selectFrom('pmqaAssessment')
    .select(['state', 'submittedOn', 'firstSubmittedOn'])
    .where('dutyId', '=', dutyId)
    .executeTakeFirst()

/**
 * Loads the rule facts on a year's PMQA submission. The first submission counts for the deadline, even if the
 * assessment was amended later.
 */
export async function submissionFacts({endsOn, row}: Year, {db}: Deps) {
  if (row?.destroyedOn) return null
  const assessment = row && (await submissionOf(db, row.id))
  return {fiscalYearEndsOn: endsOn, submittedOn: assessment?.firstSubmittedOn ?? assessment?.submittedOn ?? null}
}
