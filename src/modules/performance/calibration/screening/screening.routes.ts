import {can, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {committeesOfKind, meetingsHeld} from '#modules/committee'
import {directoryFor} from '#modules/personnel'
import {type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../../reader.ts'
import {roundSubject} from '../../round/round.ts'
import {officeNamed, pathWith, screeningSubject, spreadPath} from '../calibration.ts'
import {followedRound} from '../round-read.ts'
import {answerOpinion, nameCommittee, recordOpinion} from './screening.actions.ts'
import {answerPage, committeePage, opinionPage} from './screening.page.ts'
import {nameOnForm, opinionsOf, visibleScreening} from './screening.store.ts'
import {
  answerForm,
  answerPath,
  opinionForm,
  opinionsPath,
  screeningForm,
  screeningKind,
  screeningPath,
} from './screening.ts'

export function screeningRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: screeningPath(':id'),
    show: (ctx, formState) => showCommittee(ctx, deps, formState),
    submit: (ctx) =>
      changing(ctx, deps, 'committee', (tx, id) => nameCommittee(tx, id, readForm(screeningForm, ctx.state.body))),
  })
  formRoute(router, {
    path: opinionsPath(':id'),
    show: (ctx, formState) => showOpinion(ctx, deps, formState),
    submit: (ctx) =>
      changing(ctx, deps, 'opinion', (tx, id) => recordOpinion(tx, id, readForm(opinionForm, ctx.state.body))),
  })
  formRoute(router, {
    path: answerPath(':id', ':opinion'),
    show: (ctx, formState) => showAnswer(ctx, deps, formState),
    submit: (ctx) =>
      changing(ctx, deps, 'answer', (tx, id) =>
        answerOpinion(tx, id, ctx.params.opinion ?? '', readForm(answerForm, ctx.state.body)),
      ),
  })
}

type Act = (tx: Tx, roundId: string) => Promise<unknown>

async function changing(ctx: Ctx, deps: Deps, flashKey: string, act: Act): Promise<Done> {
  const {id} = await followedRound(ctx, deps)
  await transact(deps, callerOf(ctx), (tx) => act(tx, id))
  return {location: pathWith(spreadPath, {round: id}), flash: {key: `calibration.said.${flashKey}`}}
}

async function showCommittee(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const round = await followedRound(ctx, deps)
  const {ability} = ctx.state.caller
  if (!can(ability, 'edit', roundSubject, round)) throw forbidden()
  const read = {
    committees: await committeesOfKind(deps.db, ability, screeningKind),
    screening: (await visibleScreening(deps.db, ability, round.id)) ?? null,
  }
  show(ctx, deps, 'form', committeePage(round, read, formState, readerOf(ctx, deps)), formState.status)
}

async function showOpinion(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const round = await followedRound(ctx, deps)
  const screening = await visibleScreening(db, ability, round.id)
  if (!screening) throw notFound()
  if (!can(ability, 'opine', screeningSubject, screening)) throw forbidden()
  const params = formState.values ?? queryOf(ctx)
  const idIn = (name: string) =>
    typeof params[name] === 'string' && idPattern.test(params[name]) ? params[name] : null
  const form = idIn('form')
  const unit = idIn('unit')
  const name = form === null ? null : await nameOnForm(db, round.id, form)
  if (name === undefined) throw notFound()
  const read = {
    about: name ?? officeNamed(await directoryFor(db, ability), unit),
    form,
    unit,
    meetings: await meetingsHeld(db, screening.committeeId),
  }
  show(ctx, deps, 'form', opinionPage(round, read, formState, readerOf(ctx, deps)), formState.status)
}

async function showAnswer(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const round = await followedRound(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  const row = (await opinionsOf(deps.db, round.id)).find(({id}) => id === ctx.params.opinion)
  if (!row || row.agrees === 1) throw notFound()
  show(ctx, deps, 'form', answerPage(round, row, formState, readerOf(ctx, deps)), formState.status)
}
