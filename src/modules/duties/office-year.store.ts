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

/** A year that nobody has opened owes its whole list. */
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
    // the year has no list that can be read, which its page says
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

/** The first submission answers the deadline, whatever was amended afterwards. */
export async function submissionFacts({endsOn, row}: Year, {db}: Deps) {
  if (row?.destroyedOn) return null
  const assessment = row && (await submissionOf(db, row.id))
  return {fiscalYearEndsOn: endsOn, submittedOn: assessment?.firstSubmittedOn ?? assessment?.submittedOn ?? null}
}
