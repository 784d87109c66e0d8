// The tasks of open rounds: the next step for the auditors, and the reply for each agency.

import {type Ability, type Caller, can, type Deps} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {agencyAuditsPath} from '../auditee/notice.ts'
import {listBarredFindingIds} from '../finding/barring-impairments.ts'
import {earliestKnownDate} from '../finding/follow-up/follow-up.ts'
import {mayAgencyReadLetter} from './received-letters.ts'
import {listLettersOpenTo} from './round.page.ts'
import {listOpenFollowUpRounds, type RoundProgress, type RoundRow} from './round.store.ts'
import {followUpRoundPath, receivedFollowUpLetterPath} from './round.ts'
import {buildRoundReportPath, findRoundStep, needsReminder} from './round-step.ts'

async function buildAuditorTask(deps: Deps, caller: Caller, round: RoundProgress): Promise<Task | []> {
  const {id, quarter, fiscalYear: year, unsent, rows} = round
  const href = followUpRoundPath(id)
  const about = {key: 'followUpRound.name', values: {quarter, year}}
  const step = findRoundStep(round)
  const task = {label: {key: `followUpRound.task.${step}`}, about, href, record: id, isAboutPublic: true}
  if (step === 'send') {
    const findings = unsent.flatMap((letter) => letter.findings)
    return listLettersOpenTo(unsent, await listBarredFindingIds(deps, caller, findings)).length > 0 ? task : []
  }
  if (step === 'remind') {
    const dueOn = earliestKnownDate(...rows.filter(needsReminder).map((row) => row.dueOn))
    return {...task, form: `${href}/reminders`, dueOn}
  }
  // Only the chief audit executive records the signed report.
  if (step !== 'report' || !can(caller.ability, 'issue', 'Finding', round)) return []
  return {...task, form: buildRoundReportPath(round, deps.clock.today())}
}

/** The task names the agency's latest letter, so that a reminder is notified like the first letter. */
function buildAgencyTask(ability: Ability, {first, sentReminders, awaited, dueOn}: RoundRow): Task | [] {
  const latest = sentReminders.at(-1) ?? first
  if (awaited.length === 0 || !mayAgencyReadLetter(ability, latest)) return []
  return {
    label: {key: 'followUpRound.task.reply'},
    about: {key: 'followUpRound.task.unanswered', values: {letter: latest.letter ?? '', count: awaited.length}},
    href: receivedFollowUpLetterPath(latest.id),
    form: `${agencyAuditsPath}#follow-up-letters`,
    dueOn,
    notice: 'asked',
  }
}

export const followUpRoundTasks: TaskLoader = async (deps, caller) => {
  const {ability} = caller
  const rounds = await listOpenFollowUpRounds(deps.db, deps.clock.today())
  const own = rounds.filter((round) => can(ability, 'edit', 'FollowUpRound', round))
  return [
    ...(await Array.fromAsync(own, (round) => buildAuditorTask(deps, caller, round))).flat(),
    ...rounds.flatMap(({rows}) => rows.flatMap((row) => buildAgencyTask(ability, row))),
  ]
}
