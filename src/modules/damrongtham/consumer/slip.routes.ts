import type {Deps, Reader, Translate} from '#core'
import {notFound} from '#lib'
import type {Ctx, Routes} from '#web'
import {problemAt} from '#web/fields'
import {orderProblems, slipPaths, stepConsequences, undoFields, undoWidgets} from '../counter/slip.ts'
import {matterForms, slipPage} from '../desk/matter-form.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {openMatter} from '../matter/opened.ts'
import {caseOf} from './consumer.actions.ts'
import {disputePath, duesOfDispute, meetingCorrectionPath, mostMeetings} from './consumer.ts'
import {lastDay} from './mediation.steps.ts'
import {sheetOf} from './sheet.steps.ts'
import {correctDispute, correctMeeting, emptied, stepColumns, stepsTaken, withdrawDisputeStep} from './slip.actions.ts'
import {disputeCorrectionFields, meetingCorrectionFields} from './slip.fields.ts'

/** Register them before the steps, whose `:step` would match these addresses too. */
export function slipRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'consumer')
  const paths = slipPaths(disputePath(':id'))
  async function load(ctx: Ctx) {
    const matter = await openMatter(ctx, deps, 'edit')
    const it = await caseOf(deps, deps.db, matter)
    return {...matter, it, dispute: sheetOf(it)}
  }
  type Loaded = Awaited<ReturnType<typeof load>>
  const shared = {
    version: ({dispute}: Loaded) => dispute.version,
    async follows(db: Reader, matter: Loaded, t: Translate) {
      const it = await caseOf(deps, db, matter)
      return [
        ...stepConsequences(stepsTaken(it), duesOfDispute(it), t),
        ...(await matterConsequences(deps, db, matter.id, t)),
      ]
    },
  }
  form('centreSlip', {
    path: paths.withdraw,
    load,
    ...shared,
    fields: undoFields,
    widgets: ({it}, t) => undoWidgets(stepsTaken(it), t),
    page: ({title}, t) => slipPage('withdraw', 'steps', title, t),
    run: (tx, {id}, input, {version}) => withdrawDisputeStep(tx, deps, id, {...input, version}),
  })
  form('centreSlip', {
    path: paths.correct,
    load,
    ...shared,
    fields: disputeCorrectionFields,
    adapt: ({dispute}) =>
      emptied(Object.values(stepColumns).flatMap((columns) => (dispute[columns[0]] ? [] : columns))),
    values: ({dispute}) => dispute,
    page: ({title}, t) => slipPage('correct', 'papers', title, t),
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
    run: (tx, {id}, input, {version}) => correctDispute(tx, deps, id, {...input, version}),
  })
  form('centreSlip', {
    path: meetingCorrectionPath(':id', ':meeting'),
    async load(ctx: Ctx) {
      const loaded = await load(ctx)
      const meeting = loaded.it.meetings.find(({id}) => id === ctx.params.meeting)
      if (!meeting?.heldOn) throw notFound()
      return {...loaded, meeting}
    },
    ...shared,
    fields: meetingCorrectionFields,
    values: ({meeting}) => ({...meeting, mayRecord: meeting.offer !== null}),
    page: ({meeting: {round}}, t) => slipPage('correct', 'meeting', t('consumer.round', {round}), t),
    check({plannedOn, heldOn, offer, mayRecord, result}, {it, dispute, meeting, receivedOn}) {
      const {round} = meeting
      const earliest = it.meetings[round - 2]?.heldOn ?? receivedOn
      const endedOn = dispute.settledOn ?? (result === 'failed' ? dispute.referredOn : dispute.unsettledKnownOn)
      const next = result === meeting.result ? (it.meetings[round]?.heldOn ?? endedOn) : null
      return [
        ...orderProblems([earliest, ['plannedOn', plannedOn]]),
        ...orderProblems([earliest, ['heldOn', heldOn], next, it.today]),
        ...(offer && !mayRecord ? [problemAt('mayRecord', 'consumer.problem.mayRecord')] : []),
        ...(result === 'again' && round >= mostMeetings(it)
          ? [problemAt('result', 'centreSlip.problem.lastMeeting')]
          : []),
      ]
    },
    run: (tx, {meeting}, input, {version}) => correctMeeting(tx, deps, meeting, {...input, version}),
  })
}
