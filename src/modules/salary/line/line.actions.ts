// Saves HR's answers about one official in a salary round, which supply the facts that the records lack.
import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {isOwnPersonnelFile} from '#modules/personnel'
import {hasOtherRoleHolder} from '#services/accounts'
import {getFormEntryDate, recordSignature} from '#services/signatures'
import type {Day} from '#thai'
import {loadEligibilityContext} from '../round/changes.ts'
import {lockOpenSalaryRound} from '../round/round.actions.ts'
import {listRoundPools} from '../round/round.store.ts'
import type {SalaryLineTable} from '../tables.ts'
import {salaryLines} from './line.store.ts'
import {deriveLineColumns, type HrEnteredEligibilityFacts, parseEligibilityAnswers} from './line.ts'
import {saveManuallyEnteredScore} from './typed-score.actions.ts'

// HR staff may not enter the eligibility answers for their own salary increase. The exception is an office with only
// one HR user, which could otherwise never complete a salary round.

type CallerContext = Pick<Caller, 'actor' | 'ability'> & {db: Reader; today: Day}

export const mustEnterOwnEligibilityAnswers = async (
  asker: CallerContext,
  {officialId, unitId}: SalaryLineTable,
): Promise<boolean> =>
  can(asker.ability, 'edit', 'SalaryLine', {unitId}) &&
  (await isOwnPersonnelFile(asker, officialId)) &&
  !(await hasOtherRoleHolder(asker.db, ['hr-head', 'hr-officer'], [asker.actor.accountId], asker.today))

/**
 * Used when an HR officer enters the eligibility answers for their own salary increase. The submitted form is held back
 * until a second person has checked the answers against the documents.
 */
async function requireSecondPersonCheck(tx: Tx, deps: Deps, {id, unitId}: SalaryLineTable, changed: object) {
  const facts = Object.entries(changed).map(([name, value]) => ({
    label: `salaryLine.field.${name}`,
    value: typeof value === 'boolean' ? {key: value ? 'layout.yes' : 'layout.no'} : String(value ?? '-'),
  }))
  const power = {holders: async () => [], isOwnMatter: true, facts}
  const paper = {doneOn: getFormEntryDate(tx), signer: null, paperNumber: null}
  await recordSignature(tx, deps, 'own-increase-answered', {subjectId: id, unitId}, paper, {power})
}

type LineRef = {id: string; roundId: string; version: number}

/** Returns the old and new values of HR's changed answers about an official's eligibility, for the audit trail. */
export function diffEligibilityAnswers(before: HrEnteredEligibilityFacts, after: HrEnteredEligibilityFacts) {
  const names = Object.keys(after) as (keyof HrEnteredEligibilityFacts)[]
  const of = (answers: HrEnteredEligibilityFacts) =>
    Object.fromEntries(
      names
        .filter((name) => (before[name] ?? null) !== after[name])
        .map((name) => {
          const value = answers[name] ?? null
          return [name, /score/i.test(name) && value !== null ? Number(value) / 100 : value]
        }),
    )
  return {before: of(before), after: of(after)}
}

/**
 * Saves the answers to one official's eligibility questions in a salary round, and reassesses their eligibility. The
 * answers are saved even if they put the official's pool over budget. The pool is then flagged, and no salary order can
 * be made for it.
 */
export async function saveEligibilityAnswers(
  tx: Tx,
  deps: Deps,
  {id, roundId, version}: LineRef,
  {answers, poolId, remark}: {answers: HrEnteredEligibilityFacts; poolId: string; remark: string | null},
): Promise<void> {
  const round = await lockOpenSalaryRound(tx, roundId)
  const line = await salaryLines.lockForUpdate(tx, id, 'read', version)
  if (line.state !== 'open') throw conflict('salaryRound.problem.settled')
  const isOwn = await mustEnterOwnEligibilityAnswers(tx, line)
  if (!isOwn && (await isOwnPersonnelFile(tx, line.officialId))) throw forbidden('salaryLine.problem.own')
  tx.require('edit', 'SalaryLine', {unitId: line.unitId})
  const pool = (await listRoundPools(tx.db, roundId)).find((each) => each.id === poolId)
  if (!pool) throw invalidField('poolId', 'form.choiceUnknown')
  // Users may not record their own appraisal result. A score that users enter for themselves is therefore stored only
  // in the salary round, and is not copied to their appraisal.
  const next = isOwn
    ? {answers: JSON.stringify(answers), recorded: line.recorded}
    : await saveManuallyEnteredScore(tx, deps, {...line, round}, answers)
  const {before, after} = diffEligibilityAnswers(parseEligibilityAnswers(line), answers)
  const changes = {
    ...next,
    poolId,
    remark,
    ...deriveLineColumns(next, await loadEligibilityContext(deps, tx.db, round)),
  }
  const changed = {...after, ...(poolId !== line.poolId && {poolId: pool.name})}
  await salaryLines.change(tx, line, changes, 'changed', {before, after: changed})
  if (isOwn) await requireSecondPersonCheck(tx, deps, line, changed)
}
