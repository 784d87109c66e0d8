import {can, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, callerOf, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {withEducation} from '../entry/education.ts'
import {entriesOf, entryHolding} from '../entry/entry.store.ts'
import {entryKind, entryKinds} from '../entry/entry-kind.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {askForm, askPage, stoodOf} from './ask.page.ts'
import {abouts} from './correction-request.ts'
import {askCorrection} from './owner.actions.ts'

const base = '/personnel/officials/:id/correction-requests'

/** The pages on which an official asks for a correction of his file. */
export function askRoutes(router: Routes, deps: Deps): void {
  router.get(`${base}/new`, (ctx) => showParts(ctx as Ctx, deps))
  for (const path of [`${base}/:about`, `${base}/:about/:entry`])
    formRoute(router, {
      path,
      show: (ctx, formState) => showForm(ctx, deps, formState),
      submit: async (ctx) => {
        const {row, about, entry} = await askedAbout(ctx, deps)
        const stood = stoodOf(row, about, entry, labelsOf(ctx))
        const sent = {body: ctx.state.body, uploads: ctx.state.uploads, keys: deps.keys}
        const location = await transact(deps, callerOf(ctx), async (tx) => {
          await askCorrection(tx, row.id, {about, entryId: entry?.entryId ?? null, stood}, sent)
          return `${officialPath(row.id)}/owner`
        })
        return {location, flash: {key: 'entry.owner.saidAsked'}, created: true}
      },
    })
}

const labelsOf = (ctx: Ctx) => ({t: translatorFor(ctx), lang: ctx.state.lang})

/** The file at this address, for its owner alone. @throws Refusal not-found */
export async function ownFile(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const {id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await visibleOfficial(deps.db, ability, id) : undefined
  if (!row) throw notFound()
  if (!can(ability, 'certify', 'Official', row) || row.id !== ctx.state.caller.actor.officialId) throw forbidden()
  return row
}

/** The part of the file and the entry that the address names. */
async function askedAbout(ctx: Ctx, deps: Deps) {
  const stored = await ownFile(ctx, deps)
  const [row = stored] = await withEducation(deps.db, [stored])
  const about = abouts.find((each) => each === ctx.params.about)
  if (!about) throw notFound()
  const asked = ctx.params.entry
  if (asked === undefined) {
    const kind = entryKind(about)
    if (kind?.of && kind.of !== row.personnelType) throw notFound()
    return {row, about, entry: null}
  }
  const entry = await entryHolding(deps.db, row.id, about, asked)
  if (!entry) throw notFound()
  return {row, about, entry}
}

async function showParts(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await ownFile(ctx, deps)
  const kinds = entryKinds.filter(({narrow}) => !narrow).map(({name}) => name)
  const entries = await entriesOf(deps.db, row.id, kinds)
  show(ctx, deps, 'personnel/owner/ask', askPage(row, entries, deps.clock.today(), labelsOf(ctx)))
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const asking = await askedAbout(ctx, deps)
  show(ctx, deps, 'form', askForm({...asking, formState}, labelsOf(ctx)), formState.status)
}
