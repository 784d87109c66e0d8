import type {Deps, Reader, Translate} from '#core'
import {notFound} from '#lib'
import {type Ctx, correctionForm, type Routes, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {
  correctionPaths,
  orderProblems,
  stepChoice,
  stepConsequences,
  stepWithdrawalFields,
} from '../counter/steps-taken.ts'
import {correctionPage, matterForms} from '../desk/matter-form.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {caseOf} from './consumer.actions.ts'
import {disputePath, duesOfDispute, meetingCorrectionPath, mostMeetings} from './consumer.ts'
import {
  disputeCorrection,
  disputeStepWithdrawal,
  emptied,
  meetingCorrection,
  stepColumns,
  stepsTaken,
} from './correction.actions.ts'
import {disputeCorrectionFields, meetingCorrectionFields} from './correction.fields.ts'
import {lastDay} from './mediation.steps.ts'
import {sheetOf} from './sheet.steps.ts'

/** Register them before the steps, whose `:step` would match these addresses too. */
export function correctionRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'consumer')
  const paths = correctionPaths(disputePath(':id'))
  async function load(ctx: Ctx) {
    const matter = await openMatter(ctx, deps, 'edit')
    const it = await caseOf(deps, deps.db, matter)
    return {...matter, it, entry: sheetOf(it)}
  }
  async function follows(db: Reader, matter: MatterTable, t: Translate) {
    const it = await caseOf(deps, db, matter)
    return [
      ...stepConsequences(stepsTaken(it), duesOfDispute(it), t),
      ...(await matterConsequences(deps, db, matter.id, t)),
    ]
  }
  form('centreCorrection', {
    path: paths.withdraw,
    load,
    follows,
    ...withdrawalForm(deps, disputeStepWithdrawal),
    fields: stepWithdrawalFields,
    widgets: ({it}, t) => stepChoice(stepsTaken(it), t),
    page: ({title}, t) => correctionPage('withdraw', 'steps', title, t),
  })
  form('centreCorrection', {
    path: paths.correct,
    load,
    follows,
    ...correctionForm(deps, disputeCorrection),
    fields: disputeCorrectionFields,
    adapt: ({entry: dispute}) =>
      emptied(Object.values(stepColumns).flatMap((columns) => (dispute[columns[0]] ? [] : columns))),
    page: ({title}, t) => correctionPage('correct', 'papers', title, t),
    check: (input, {it, receivedOn}) => [
      ...orderProblems([receivedOn, ['evidenceAskedOn', input.evidenceAskedOn], it.today]),
      ...orderProblems([
        lastDay(it),
        ['settledOn', input.settledOn],
        ['unsettledKnownOn', input.unsettledKnownOn],
        ['referredOn', input.referredOn],
        ['decidedOn', input.decidedOn],
        it.today,
      ]),
    ],
  })
  form('centreCorrection', {
    path: meetingCorrectionPath(':id', ':meeting'),
    async load(ctx: Ctx) {
      const loaded = await load(ctx)
      const meeting = loaded.it.meetings.find(({id}) => id === ctx.params.meeting)
      if (!meeting?.heldOn) throw notFound()
      return {...loaded, dispute: loaded.entry, entry: meeting}
    },
    follows,
    ...correctionForm(deps, meetingCorrection),
    fields: meetingCorrectionFields,
    version: ({dispute}) => dispute.version,
    values: ({entry: meeting}) => ({...meeting, mayRecord: meeting.offer !== null}),
    page: ({entry: {round}}, t) => correctionPage('correct', 'meeting', t('consumer.round', {round}), t),
    check({plannedOn, heldOn, offer, mayRecord, result}, {it, dispute, entry: meeting, receivedOn}) {
      const {round} = meeting
      const earliest = it.meetings[round - 2]?.heldOn ?? receivedOn
      const endedOn = dispute.settledOn ?? (result === 'failed' ? dispute.referredOn : dispute.unsettledKnownOn)
      const next = result === meeting.result ? (it.meetings[round]?.heldOn ?? endedOn) : null
      return [
        ...orderProblems([earliest, ['plannedOn', plannedOn]]),
        ...orderProblems([earliest, ['heldOn', heldOn], next, it.today]),
        ...(offer && !mayRecord ? [problemAt('mayRecord', 'consumer.problem.mayRecord')] : []),
        ...(result === 'again' && round >= mostMeetings(it)
          ? [problemAt('result', 'centreCorrection.problem.lastMeeting')]
          : []),
      ]
    },
  })
}
