import {type Ability, can, type Deps, type Reader, type Tx} from '#core'
import {invalid, notFound} from '#lib'
import {deadlines, provinceUnit} from '#modules/compliance'
import type {PostHeld} from '#modules/personnel'
import {noteLateEntry} from '#services/from-paper'
import {type Day, formatDay} from '#thai'
import type {State, Upload} from '#web'
import {describeInTime, inTime} from '../appeal/appeal.ts'
import {beginDocket} from '../docket/docket.actions.ts'
import {docketSubject} from '../docket/docket.ts'
import {watchersOn} from '../docket/guard.store.ts'
import {addBar, giveDuty, guard, isBarred, isSame} from '../docket/guard.ts'
import {hasReader} from '../docket/readers.store.ts'
import {lawNumbers} from '../law.ts'
import * as ask from '../step/ask.ts'
import {withPost} from '../step/paper.ts'
import {readAsks} from '../step/step-form.ts'
import {stepContext, writeStep} from '../step/step-write.ts'
import {causes, deciders} from './grievance.ts'

/**
 * Loads the province and the questions for the form that files a grievance.
 * @throws Refusal not-found if the user may not create dockets.
 */
export async function grievanceForm({db, ability, today}: {db: Reader; ability: Ability; today: Day}) {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ability, 'enter', docketSubject, {unitId})) throw notFound()
  const where = {db, provinceId: unitId, day: today}
  const asks = {
    aggrieved: ask.official(where),
    cause: ask.one(causes),
    superior: ask.text(200, {help: 'grievance.superiorHelp'}),
    title: ask.text(200),
    what: ask.lines(20_000, {rows: 6}),
    causeKnownOn: ask.day(),
    receivedOn: ask.day({first: formatDay(today, 'th', 'numeric')}),
  }
  return {where, asks}
}

const somebody = ({officialId = null, name}: Pick<PostHeld, 'name'> & {officialId?: string | null}) => ({
  officialId,
  accountId: null,
  name,
})

/**
 * Creates the docket of a grievance, and excludes both the aggrieved official and the superior from it.
 * @returns The docket's ID, whether the user may open the docket, and whether it has a case manager.
 * @throws Refusal not-found or invalid.
 */
export async function fileGrievance(tx: Tx, deps: Deps, body: State['body'], uploads: readonly Upload[]) {
  const {where, asks} = await grievanceForm(tx)
  const {answers, problems} = await readAsks(asks, body)
  const input = answers as ask.Answers<typeof asks>
  const {aggrieved, title, what, causeKnownOn, receivedOn} = input
  const refuse = (field: string, key: string) => problems.push({field, message: {key}})
  const meant = input.superior ? await ask.officialMeant(where, input.superior) : null
  const posting = meant && !('key' in meant) ? meant : null
  if (meant && 'key' in meant && meant.key !== 'docket.problem.notInRegister')
    problems.push({field: 'superior', message: meant})
  if (posting && posting.officialId === aggrieved?.officialId) refuse('superior', 'grievance.problem.himself')
  if (receivedOn > tx.today) refuse('receivedOn', 'docket.problem.notYet')
  if (causeKnownOn > receivedOn) refuse('causeKnownOn', 'grievance.problem.knownLater')
  if (problems.length > 0) throw invalid(problems)

  const superior = somebody(posting ?? {name: input.superior})
  const watchers = await watchersOn(tx.db, tx.today)
  const cause = watchers.some((one) => one.holds.includes('governor') && isSame(one, superior))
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
  const against = posting ? withPost(posting).slice(0, 240) : input.superior
  const {docket} = await beginDocket(
    tx,
    {...entry, unitId: where.provinceId, against},
    {named: cause === 'governor' ? ['governor'] : []},
  )
  await noteLateEntry(tx, deps, 'docket-received', {subjectId: docket.id, unitId: docket.unitId}, receivedOn)
  await addBar(tx, docket, superior, 'named')
  await addBar(tx, docket, somebody(aggrieved), 'recused')
  const dossier = await guard(tx, docket.id)
  const {accountId, officialId, name} = tx.actor
  const isFree = !isBarred(dossier, {accountId, officialId, name})
  if (isFree && !can(tx.ability, 'edit', docketSubject, dossier.docket))
    await giveDuty(tx, dossier, {accountId, officialId, name}, 'officer')

  const {dueOn} = await deadlines(deps, tx.db, {filing: lawNumbers.grievanceDays.rule})
  const timely = inTime(dueOn('filing', {causeKnownOn, filedOn: receivedOn}), receivedOn)
  const summary = [
    {label: 'grievance.field.aggrieved', value: withPost(aggrieved)},
    {label: 'grievance.field.causeKnownOn', value: {key: 'docket.day', values: {day: causeKnownOn}}},
    ...describeInTime(timely),
    {label: 'grievance.goesTo', value: {key: `grievance.decider.${deciders[cause]}`}},
  ]
  const details = {
    causeKnownOn,
    cause,
    ...timely,
    aggrieved: {officialId: aggrieved.officialId, name: withPost(aggrieved)},
  }
  await writeStep(tx, stepContext(tx, deps, dossier), {
    kind: 'grievance-filed',
    onDay: receivedOn,
    details,
    said: summary,
    uploads,
  })
  return {id: docket.id, isFree, hasKeeper: await hasReader(tx.db, dossier.docket.desk, tx.today)}
}
