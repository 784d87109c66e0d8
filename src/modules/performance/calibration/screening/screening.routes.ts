import {can, type Deps} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {committeesOfKind, meetingsHeld} from '#modules/committee'
import {unitDirectory} from '#modules/personnel'
import {formatDay} from '#thai'
import {type Ctx, correctionReason, field, formGroup, loadById, optionsOf, queryOf, type Routes, withQuery} from '#web'
import {problemAt} from '#web/fields'
import type {AppraisalRoundTable} from '../../appraisal/tables.ts'
import {optionsByName} from '../../forms.ts'
import {rounds} from '../../round/round.store.ts'
import {appraisalsCrumb, roundName, roundPath} from '../../round/round.ts'
import {officeNamed, screeningSubject, spreadPath} from '../calibration.ts'
import {editableFollowedRound, followedRound} from '../round-read.ts'
import {recordRoundScreening} from './round-screening.actions.ts'
import {
  answerFields,
  answerOpinion,
  nameCommittee,
  opinionFields,
  recordOpinion,
  screeningFields,
  withdrawOpinion,
} from './screening.actions.ts'
import {listOpinionsForReader, nameOnForm, visibleScreening} from './screening.store.ts'
import {answerPath, answers, opinionsPath, roundScreeningPath, screeningKind, screeningPath} from './screening.ts'

export function screeningRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const form = formGroup<{id: string}>(router, deps, {
    messages: 'calibration',
    keyOf: (name) => `calibration.${name}`,
    flashOf: (name) => `calibration.said.${name}`,
    above: ({id}, t) => [
      appraisalsCrumb(t),
      {label: t('calibration.spread.title'), href: withQuery(spreadPath, {round: id})},
    ],
  })
  formGroup<AppraisalRoundTable>(router, deps, {
    messages: 'appraisalRound',
    keyOf: (name) => `appraisalRound.${name}`,
    load: loadById(deps, rounds, 'edit'),
    above: (round, t) => [appraisalsCrumb(t), {label: roundName(round, {t}), href: roundPath(round.id)}],
  })('screening', {
    path: roundScreeningPath(':id'),
    fields: {
      screenedOn: field.actDay(),
      screening: field.textarea(4000, {help: 'salaryRound.help.screening', rows: 3}),
    },
    values: (round) => round,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordRoundScreening(tx, id, input, version),
  })
  form('committee', {
    path: screeningPath(':id'),
    async load(ctx: Ctx) {
      const {id} = await editableFollowedRound(ctx, deps)
      const {ability} = ctx.state.caller
      const committees = await committeesOfKind(db, ability, screeningKind)
      return {id, committees, screening: await visibleScreening(db, ability, id)}
    },
    fields: screeningFields,
    widgets: ({committees}) => ({committeeId: {options: optionsByName(committees)}}),
    values: ({screening}) => ({committeeId: screening?.committeeId}),
    version: ({screening}) => screening?.version ?? 0,
    page: ({committees}, t) => (committees.length === 0 ? {lead: t('calibration.committee.none')} : {}),
    run: (tx, {id}, input, {version}) => nameCommittee(tx, id, {...input, version}),
  })
  form('opine', {
    path: opinionsPath(':id'),
    async load(ctx: Ctx) {
      const {id, screening} = await roundToOpineOn(ctx, deps)
      return {id, meetings: await meetingsHeld(db, screening.committeeId)}
    },
    fields: opinionFields,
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
      agrees === false && opinion === null ? [problemAt('opinion', 'calibration.problem.reason')] : [],
    run: (tx, {id}, input) => recordOpinion(tx, id, input),
    flash: 'calibration.said.opinion',
  })
  form('withdrawal', {
    path: `${opinionsPath(':id')}/:opinion/withdrawal`,
    async load(ctx: Ctx) {
      const {id} = await roundToOpineOn(ctx, deps)
      const row = (await listOpinionsForReader(db, id, ctx.state.caller.actor.officialId)).find(
        (each) => each.id === ctx.params.opinion,
      )
      if (!row) throw notFound()
      return {id, row}
    },
    fields: {reason: correctionReason},
    lead: ({row}) => ({number: row.meetingNumber}),
    run: (tx, {id, row}, {reason}) => withdrawOpinion(tx, id, row.id, reason),
    flash: 'calibration.withdrawal.said',
  })
  form('answer', {
    path: answerPath(':id', ':opinion'),
    async load(ctx: Ctx) {
      const {id} = await editableFollowedRound(ctx, deps)
      const row = (await listOpinionsForReader(db, id, ctx.state.caller.actor.officialId)).find(
        (each) => each.id === ctx.params.opinion,
      )
      if (!row || row.agrees === 1) throw notFound()
      return {id, row}
    },
    fields: answerFields,
    adapt: ({row}) => (row.answer === null ? {reason: null} : {}),
    values: ({row}) => row,
    widgets: ({row}, t) => ({
      answer: {options: optionsOf(answers, `calibration.answer.${row.appraisalId === null ? 'list' : 'person'}`, t)},
    }),
    version: ({row}) => row.version,
    page: ({row}) => ({lead: row.opinion ?? ''}),
    run: (tx, {id, row}, input, {version}) => answerOpinion(tx, id, row.id, {...input, version}),
  })
}

async function roundToOpineOn(ctx: Ctx, deps: Deps) {
  const {id} = await followedRound(ctx, deps)
  const {ability} = ctx.state.caller
  const screening = orNotFound(await visibleScreening(deps.db, ability, id))
  if (!can(ability, 'opine', screeningSubject, screening)) throw forbidden()
  return {id, screening}
}

/** The official or office that an opinion is to be about; `name` is null for the whole list. */
async function opinionSubject(ctx: Ctx, {db}: Deps, roundId: string) {
  const params = ctx.method === 'POST' ? ctx.state.body : queryOf(ctx)
  const idIn = (value: unknown) => (typeof value === 'string' && idPattern.test(value) ? value : null)
  const form = idIn(params.form)
  const unit = idIn(params.unit)
  const name = form ? await nameOnForm(db, roundId, form) : officeNamed(await unitDirectory(db), unit)
  if (form && name === undefined) throw notFound()
  return {name, hidden: Object.entries({form, unit}).map(([name, id]) => ({name, value: id ?? ''}))}
}
