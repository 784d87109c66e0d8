import {can, type Deps} from '#core'
import {forbidden, idPattern, notFound, orNotFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {type Ctx, formGroup, type Routes, readerOf, show} from '#web'
import {withEducation} from '../entry/education.ts'
import {detailFields, entryFields, fieldsOfKind} from '../entry/entry.fields.ts'
import {entriesOf, entryHolding} from '../entry/entry.store.ts'
import {checkEntry} from '../entry/entry-input.ts'
import {entryKind, entryKinds} from '../entry/entry-kind.ts'
import {type Body, contact, person, readOfficialForm} from '../official/change/index.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {askPage, askPlace, stoodOf} from './ask.page.ts'
import {abouts, askableFields} from './correction-request.ts'
import {askCorrection} from './owner.actions.ts'
import {requestFields} from './owner.fields.ts'

const base = '/personnel/officials/:id/correction-requests'

const personal = {...person, ...contact}
const fileFields = {
  details: detailFields(Object.fromEntries(askableFields.map((name) => [name, personal[name]]))),
  validFrom: null,
  validTo: null,
}

/** The pages on which an official asks for a correction of his file. */
export function askRoutes(router: Routes, deps: Deps): void {
  router.get(`${base}/new`, (ctx) => showParts(ctx, deps))
  const form = formGroup(router, deps, {messages: 'official'})
  for (const path of [`${base}/:about`, `${base}/:about/:entry`])
    form('ask', {
      path,
      async load(ctx: Ctx) {
        const {row, about, entry} = await loadRequestTarget(ctx, deps)
        return {row, about, entry, kind: entryKind(about), stood: stoodOf(row, about, entry, readerOf(ctx, deps))}
      },
      fields: {...entryFields, ...requestFields},
      adapt: ({kind}) => (kind ? fieldsOfKind(kind) : fileFields),
      values: ({stood}) => stood,
      page: ({row, about, entry}, t) => askPlace(row, about, entry, t),
      check(input, {row, kind, stood}, ctx) {
        const today = deps.clock.today()
        return kind
          ? checkEntry(kind, input, {birthDate: row.birthDate, today})
          : checkFile(stood, ctx.state.body, today)
      },
      run(tx, {row, about, entry, stood}, {request, document}, {ctx}) {
        const sent = {typed: ctx.state.body, request, document, keys: deps.keys}
        return askCorrection(tx, row.id, {about, entryId: entry?.entryId ?? null, stood}, sent)
      },
      redirect: (_, {row}) => `${officialPath(row.id)}/owner`,
      flash: 'entry.owner.saidAsked',
      created: true,
    })
}

/** The problems that HR's own form would find with the fields that were sent. */
function checkFile(stood: Body, body: Body, today: Day): Problem[] {
  const typed = Object.fromEntries(Object.entries(body).filter(([name]) => askableFields.some((each) => each === name)))
  return readOfficialForm({...stood, ...typed}, today, false).problems.filter(({field}) => field in typed)
}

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
async function loadRequestTarget(ctx: Ctx, deps: Deps) {
  const stored = await ownFile(ctx, deps)
  const [row = stored] = await withEducation(deps.db, [stored])
  const about = abouts.find((each) => each === ctx.params.about)
  if (!about) throw notFound()
  const entryId = ctx.params.entry
  if (entryId === undefined) {
    const kind = entryKind(about)
    if (kind?.of && kind.of !== row.personnelType) throw notFound()
    return {row, about, entry: null}
  }
  const entry = orNotFound(await entryHolding(deps.db, row.id, about, entryId))
  return {row, about, entry}
}

async function showParts(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await ownFile(ctx, deps)
  const kinds = entryKinds.filter(({narrow}) => !narrow).map(({name}) => name)
  const entries = await entriesOf(deps.db, row.id, kinds)
  show(ctx, deps, 'personnel/owner/ask', askPage(row, entries, deps.clock.today(), readerOf(ctx, deps)))
}
