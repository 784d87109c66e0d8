import {type Ability, can, type Deps, type Reader, type Tx} from '#core'
import {invalid, notFound} from '#lib'
import {findRootUnitId, loadRuleDeadlines} from '#modules/compliance'
import type {OfficialPositionSummary} from '#modules/personnel'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {type Day, formatDay} from '#thai'
import type {RequestState, Upload} from '#web'
import {checkFilingTimeliness, describeFilingTimeliness} from '../appeal/appeal.ts'
import {createDocket} from '../docket/docket.actions.ts'
import {docketSubject} from '../docket/docket.ts'
import {listDocketOfficeHolders} from '../docket/guard.store.ts'
import {
  addDocketAccessBar,
  assignPersonToDocket,
  isBarredFromDocket,
  isSameDocketPerson,
  refreshDocketAccess,
} from '../docket/guard.ts'
import {listOriginProblems} from '../docket/origin.ts'
import {hasActiveCaseManager} from '../docket/readers.store.ts'
import {disciplineParameters} from '../law.ts'
import * as ask from '../step/ask.ts'
import {formatNamePositionAndAgency} from '../step/paper.ts'
import {parseStepAnswers} from '../step/step-form.ts'
import {buildStepContext, writeStep} from '../step/step-write.ts'
import {grievanceAuthorityBySuperiorLevel, grievanceCauseChoices} from './grievance.ts'

/**
 * Loads the province and the questions for the form that files a grievance.
 * @throws Refusal not-found if the user may not create dockets.
 */
export async function loadGrievanceForm({db, ability, today}: {db: Reader; ability: Ability; today: Day}) {
  const unitId = await findRootUnitId(db)
  if (unitId === null || !can(ability, 'enter', docketSubject, {unitId})) throw notFound()
  const where = {db, provinceId: unitId, day: today}
  const asks = {
    aggrieved: ask.officialPickerQuestion(where),
    cause: ask.singleChoice(grievanceCauseChoices),
    superior: ask.text(200, {help: 'grievance.superiorHelp'}),
    title: ask.text(200),
    what: ask.multilineTextQuestion(20_000, {rows: 6}),
    causeKnownOn: ask.dateQuestion(),
    receivedOn: ask.dateQuestion({first: formatDay(today, 'th', 'numeric')}),
  }
  return {where, asks}
}

const toPersonRef = ({
  officialId = null,
  name,
}: Pick<OfficialPositionSummary, 'name'> & {officialId?: string | null}) => ({
  officialId,
  accountId: null,
  name,
})

/**
 * Creates the docket of a grievance, and excludes both the aggrieved official and the superior from it.
 * @returns The docket's ID, whether the user may open the docket, and whether it has a case manager.
 * @throws Refusal not-found or invalid.
 */
export async function fileGrievance(tx: Tx, deps: Deps, body: RequestState['body'], uploads: readonly Upload[]) {
  const {where, asks} = await loadGrievanceForm(tx)
  const {answers, problems} = await parseStepAnswers(asks, body)
  const input = answers as ask.StepAnswers<typeof asks>
  const {aggrieved, title, what, causeKnownOn, receivedOn} = input
  const refuse = (field: string, key: string) => problems.push({field, message: {key}})
  const matchedOfficial = input.superior ? await ask.resolveOfficialByName(where, input.superior) : null
  const posting = matchedOfficial && !('key' in matchedOfficial) ? matchedOfficial : null
  if (matchedOfficial && 'key' in matchedOfficial && matchedOfficial.key !== 'docket.problem.notInRegister')
    problems.push({field: 'superior', message: matchedOfficial})
  if (posting && posting.officialId === aggrieved?.officialId) refuse('superior', 'grievance.problem.himself')
  if (receivedOn > tx.today) refuse('receivedOn', 'docket.problem.notYet')
  problems.push(...listOriginProblems({receivedOn, causeKnownOn}, 'causeKnownOn'))
  if (problems.length > 0) throw invalid(problems)

  const superior = toPersonRef(posting ?? {name: input.superior})
  const watchers = await listDocketOfficeHolders(tx.db, tx.today)
  const cause = watchers.some((one) => one.holds.includes('governor') && isSameDocketPerson(one, superior))
    ? 'governor'
    : input.cause
  const entry = {
    kind: 'grievance',
    channel: 'letter',
    category: 'other',
    anonymous: 0,
    title,
    what,
    receivedOn,
  } as const
  const against = posting ? formatNamePositionAndAgency(posting) : input.superior
  const {docket} = await createDocket(
    tx,
    {...entry, unitId: where.provinceId, against},
    {named: cause === 'governor' ? ['governor'] : []},
  )
  await logBackdatedActionForAuditors(
    tx,
    deps,
    'docket-received',
    {subjectId: docket.id, unitId: docket.unitId},
    receivedOn,
  )
  await addDocketAccessBar(tx, docket, superior, 'named')
  await addDocketAccessBar(tx, docket, toPersonRef(aggrieved), 'recused')
  const dossier = await refreshDocketAccess(tx, docket.id)
  const {accountId, officialId, name} = tx.actor
  const isFree = !isBarredFromDocket(dossier, {accountId, officialId, name})
  if (isFree && !can(tx.ability, 'edit', docketSubject, dossier.docket))
    await assignPersonToDocket(tx, dossier, {accountId, officialId, name}, 'officer')

  const {dueOn} = await loadRuleDeadlines(deps, tx.db, {filing: disciplineParameters.grievanceDays.rule})
  const timely = checkFilingTimeliness(dueOn('filing', {causeKnownOn, filedOn: receivedOn}), receivedOn)
  const summary = [
    {label: 'grievance.field.aggrieved', value: formatNamePositionAndAgency(aggrieved)},
    {label: 'grievance.field.causeKnownOn', value: {key: 'docket.day', values: {day: causeKnownOn}}},
    ...describeFilingTimeliness(timely),
    {label: 'grievance.goesTo', value: {key: `grievance.decider.${grievanceAuthorityBySuperiorLevel[cause]}`}},
  ]
  const details = {
    causeKnownOn,
    cause,
    ...timely,
    aggrieved: {officialId: aggrieved.officialId, name: formatNamePositionAndAgency(aggrieved)},
  }
  await writeStep(tx, buildStepContext(tx, deps, dossier), {
    kind: 'grievance-filed',
    onDay: receivedOn,
    details,
    said: summary,
    uploads,
  })
  return {id: docket.id, isFree, hasKeeper: await hasActiveCaseManager(tx.db, dossier.docket.desk, tx.today)}
}
