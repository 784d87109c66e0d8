import {can, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {unitNamed} from '#modules/personnel'
import {officeNames, postOf} from '#services/approvals'
import {showIssued} from '#services/documents'
import {type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {itemPath} from '../agenda/agenda-item.ts'
import {meetingReader} from '../meeting/meeting-reading.ts'
import {tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {changeLetter, writeLetter} from './resolution-letter.actions.ts'
import {letterFormPage, resolutionLetter} from './resolution-letter.page.ts'
import {lettersOf, resolutionToTell} from './resolution-letter.store.ts'
import {type LetterInput, letterForm, lettersPath} from './resolution-letter.ts'

const base = lettersPath(':id')
const one = `${base}/:letter`

export function resolutionLetterRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${base}/new`,
    action: base,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submit(ctx, deps, 'written', (tx, id, input) => writeLetter(tx, deps, id, input)),
  })
  formRoute(router, {
    path: one,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      submit(ctx, deps, 'changed', (tx, id, input) => changeLetter(tx, deps, id, String(ctx.params.letter), input)),
  })
  router.get(`${one}/print`, async (ctx) => {
    const {letter} = await letterOf(ctx as Ctx, deps)
    if (!letter) throw notFound()
    await showIssued(ctx as Ctx, deps, resolutionLetter, letter.id)
  })
}

/** The resolution of the address and, if one is named, its letter, for whoever keeps them. */
async function letterOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {id = '', letter: letterId} = ctx.params
  const resolution = idPattern.test(id) ? await resolutionToTell(deps.db, ability, id) : undefined
  if (!resolution) throw notFound()
  if (!can(ability, 'edit', resolutionSubject, resolution)) throw forbidden()
  if (letterId === undefined) return {resolution, letter: null}
  const letter = (await lettersOf(deps.db, id)).find((row) => row.id === letterId)
  if (!letter) throw notFound()
  return {resolution, letter}
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {resolution, letter} = await letterOf(ctx, deps)
  const tasks = await tasksOf(deps.db, resolution.id)
  const concerned = (queryOf(ctx).to ?? '').slice(0, 255)
  const unit = concerned === '' ? null : await unitNamed(deps.db, concerned)
  const office = unit?.kind === 'province' ? 'governor' : 'unit-head'
  const head = unit && postOf(office, await officeNames(deps, deps.db, unit.id))
  const page = letterFormPage({resolution, tasks, letter, concerned, head}, formState, meetingReader(ctx, deps))
  show(ctx, deps, 'form', page, formState.status)
}

async function submit(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, id: string, input: LetterInput) => Promise<void>,
): Promise<Done> {
  const {resolution} = await letterOf(ctx, deps)
  const {id, itemId, meetingId, resolvedOn} = resolution
  const input = readForm(letterForm({today: deps.clock.today(), resolvedOn}), ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id, input)
    return itemPath({id: itemId, meetingId})
  })
  return {location, flash: {key: `resolutionLetter.said.${flashKey}`}}
}
