import {can, type Deps} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {committeesOfKind, listRecentHeldMeetings} from '#modules/committee'
import {unitDirectory} from '#modules/personnel'
import {formatDay} from '#thai'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionReason,
  createRecordByIdLoader,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  withQuery,
} from '#web'
import {buildFieldError} from '#web/fields'
import type {AppraisalRoundTable} from '../../appraisal/tables.ts'
import {toNamedSelectOptions} from '../../forms.ts'
import {roundConsistency} from '../../round/round.invariants.ts'
import {appraisalRounds} from '../../round/round.store.ts'
import {appraisalsCrumb, formatAppraisalRoundName, roundPath} from '../../round/round.ts'
import {findOfficeLabel, scoreDistributionPath, screeningSubject} from '../calibration.ts'
import {requireCalibrationRound, requireEditableCalibrationRound} from '../round-selection.ts'
import {recordRoundScreening} from './round-screening.actions.ts'
import {
  assignScreeningCommittee,
  decideScreeningObjection,
  recordScreeningOpinion,
  screeningAnswerFields,
  screeningCommitteeFields,
  screeningOpinionFields,
  withdrawScreeningOpinion,
} from './screening.actions.ts'
import {findAppraiseeName, findVisibleScreening, listScreeningOpinionsForUser} from './screening.store.ts'
import {
  roundScreeningPath,
  screeningAnswerPath,
  screeningCommitteeKind,
  screeningObjectionAnswers,
  screeningOpinionsPath,
  screeningPath,
} from './screening.ts'

export function appraisalScreeningRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const form = formGroup<{id: string}>(router, deps, {
    messages: 'calibration',
    keyOf: (name) => `calibration.${name}`,
    flashOf: (name) => `calibration.said.${name}`,
    above: ({id}, t) => [
      appraisalsCrumb(t),
      {label: t('calibration.spread.title'), href: withQuery(scoreDistributionPath, {round: id})},
    ],
  })
  formGroup<AppraisalRoundTable>(router, deps, {
    messages: 'appraisalRound',
    keyOf: (name) => `appraisalRound.${name}`,
    load: createRecordByIdLoader(deps, appraisalRounds, 'edit'),
    above: (round, t) => [appraisalsCrumb(t), {label: formatAppraisalRoundName(round, {t}), href: roundPath(round.id)}],
  })('screening', {
    path: roundScreeningPath(':id'),
    fields: {
      screenedOn: field.actDay(),
      screening: field.textarea(4000, {help: 'salaryRound.help.screening', rows: 3}),
    },
    values: (round) => round,
    version: ({version}) => version,
    check: ({screenedOn = null}, round) =>
      roundConsistency.listProblems(deps.clock.today(), {...round, screenedOn}, round),
    run: (tx, {id}, input, {version}) => recordRoundScreening(tx, id, input, version),
  })
  form('committee', {
    path: screeningPath(':id'),
    async load(ctx: Ctx) {
      const {id} = await requireEditableCalibrationRound(ctx, deps)
      const {ability} = ctx.state.caller
      const committees = await committeesOfKind(db, ability, screeningCommitteeKind)
      return {id, committees, screening: await findVisibleScreening(db, ability, id)}
    },
    fields: screeningCommitteeFields,
    widgets: ({committees}) => ({committeeId: {options: toNamedSelectOptions(committees)}}),
    values: ({screening}) => ({committeeId: screening?.committeeId}),
    version: ({screening}) => screening?.version ?? 0,
    page: ({committees}, t) => (committees.length === 0 ? {lead: t('calibration.committee.none')} : {}),
    run: (tx, {id}, input, {version}) => assignScreeningCommittee(tx, id, {...input, version}),
  })
  form('opine', {
    path: screeningOpinionsPath(':id'),
    async load(ctx: Ctx) {
      const {id, screening} = await loadRoundForOpinion(ctx, deps)
      return {id, meetings: await listRecentHeldMeetings(db, screening.committeeId)}
    },
    fields: screeningOpinionFields,
    widgets: ({meetings}, _, {state}) => ({
      meetingId: {
        options: meetings.map(({id, number, year, heldOn}) => ({
          value: id,
          label: `${number}/${year} · ${formatDay(heldOn, state.lang, 'short')}`,
        })),
      },
    }),
    values: ({meetings}) => ({meetingId: meetings[0]?.id}),
    async page({id, meetings}, t, ctx) {
      const {name, hidden} = await opinionSubject(ctx, deps, id)
      const about = name ?? t('calibration.opinion.all')
      return {
        hidden,
        lead: t(meetings.length === 0 ? 'calibration.opine.noMeeting' : 'calibration.opine.lead', {about}),
      }
    },
    check: ({agrees, opinion}) =>
      agrees === false && opinion === null ? [buildFieldError('opinion', 'calibration.problem.reason')] : [],
    run: (tx, {id}, input) => recordScreeningOpinion(tx, id, input),
    flash: 'calibration.said.opinion',
  })
  form('withdrawal', {
    path: `${screeningOpinionsPath(':id')}/:opinion/withdrawal`,
    async load(ctx: Ctx) {
      const {id} = await loadRoundForOpinion(ctx, deps)
      const row = (await listScreeningOpinionsForUser(db, id, ctx.state.caller.actor.officialId)).find(
        (each) => each.id === ctx.params.opinion,
      )
      if (!row) throw notFound()
      return {id, row}
    },
    fields: {reason: correctionReason},
    lead: ({row}) => ({number: row.meetingNumber}),
    run: (tx, {id, row}, {reason}) => withdrawScreeningOpinion(tx, id, row.id, reason),
    flash: 'calibration.withdrawal.said',
  })
  form('answer', {
    path: screeningAnswerPath(':id', ':opinion'),
    async load(ctx: Ctx) {
      const {id} = await requireEditableCalibrationRound(ctx, deps)
      const row = (await listScreeningOpinionsForUser(db, id, ctx.state.caller.actor.officialId)).find(
        (each) => each.id === ctx.params.opinion,
      )
      if (!row || row.agrees === 1) throw notFound()
      return {id, row}
    },
    fields: screeningAnswerFields,
    adapt: ({row}) => (row.answer === null ? {reason: null} : {}),
    values: ({row}) => row,
    widgets: ({row}, t) => ({
      answer: {
        options: buildTranslatedOptions(
          screeningObjectionAnswers,
          `calibration.answer.${row.appraisalId === null ? 'list' : 'person'}`,
          t,
        ),
      },
    }),
    version: ({row}) => row.version,
    page: ({row}) => ({lead: row.opinion ?? ''}),
    run: (tx, {id, row}, input, {version}) => decideScreeningObjection(tx, id, row.id, {...input, version}),
  })
}

async function loadRoundForOpinion(ctx: Ctx, deps: Deps) {
  const {id} = await requireCalibrationRound(ctx, deps)
  const {ability} = ctx.state.caller
  const screening = orNotFound(await findVisibleScreening(deps.db, ability, id))
  if (!can(ability, 'opine', screeningSubject, screening)) throw forbidden()
  return {id, screening}
}

/**
 * Reads from the request which official or office the screening committee's opinion is about. Returns that name and the
 * form's hidden fields. `name` is null for an opinion on the whole appraisal round.
 */
async function opinionSubject(ctx: Ctx, {db}: Deps, roundId: string) {
  const params = ctx.method === 'POST' ? ctx.state.body : parseQueryParams(ctx)
  const idIn = (value: unknown) => (typeof value === 'string' && idPattern.test(value) ? value : null)
  const form = idIn(params.form)
  const unit = idIn(params.unit)
  const name = form ? await findAppraiseeName(db, roundId, form) : findOfficeLabel(await unitDirectory(db), unit)
  if (form && name === undefined) throw notFound()
  return {name, hidden: Object.entries({form, unit}).map(([name, id]) => ({name, value: id ?? ''}))}
}
