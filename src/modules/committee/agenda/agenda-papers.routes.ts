import {setTimeout as pause} from 'node:timers/promises'
import {z} from 'zod'
import {type Caller, can, type Deps} from '#core'
import {conflict, forbidden, idPattern, type Message, notFound} from '#lib'
import {currentFiles, fileName, filesOfRecord, fileTitle, renditionsOf} from '#services/files'
import {type Ctx, done, field, formGroup, type Routes} from '#web'
import {isOver, meetingPath, meetingSubject} from '../meeting/meeting.ts'
import {meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import type {AgendaItemTable} from '../tables.ts'
import {acknowledgeChanges} from './agenda-change.ts'
import {itemPath, itemSubject} from './agenda-item.ts'
import {addAttachments, removeAttachment, replaceAttachment, retitleAttachments} from './agenda-papers.actions.ts'
import {titledFileFields, titleProblems, titleRows, withTitles} from './agenda-papers.fields.ts'
import {readEnclosures} from './enclosure.ts'
import {editableItemOf, itemForms, itemRoute, titleAsLead} from './item-reading.ts'

/**
 * Limits the list of file names in a flash message, which is stored in a cookie. The item's page lists all the files.
 */
const longestNames = 300
const patienceMs = 10_000

export function paperRoutes(router: Routes, deps: Deps): void {
  const form = itemForms(router, deps, 'agenda')
  const answer = async (ctx: Ctx, item: AgendaItemTable, ids: string[], key: string) =>
    done(ctx, itemPath(item), (await notJoined(deps, ctx.state.caller, item, ids)) ?? {key})
  form('papers', {
    path: `${itemRoute}/papers`,
    fields: titledFileFields,
    check: titleProblems,
    version: ({item}) => item.version,
    page: titleAsLead,
    run: (tx, {row, item}, input) => addAttachments(tx, deps.keys, row.id, item.id, withTitles(input)),
    respond: (ids, {item}, ctx) => answer(ctx, item, ids, 'agenda.said.papers'),
  })
  form('titles', {
    path: `${itemRoute}/papers/titles`,
    async load(ctx) {
      const {row, item} = await editableItemOf(ctx, deps)
      return {row, item, files: currentFiles(await filesOfRecord(deps.db, itemSubject, item.id))}
    },
    requireOpen({row}) {
      if (isOver(row)) throw conflict('meeting.problem.over')
    },
    fields: {titles: titleRows(new Map())},
    adapt: ({files}) => ({titles: titleRows(new Map(files.map((file) => [file.id, fileName(deps, file)])))}),
    values: ({files}) =>
      Object.fromEntries(files.map((file) => [field.rowField('title', file.id), fileTitle(deps, file)])),
    version: ({item}) => item.version,
    run(tx, {row, item}, {titles}, {version, ctx}) {
      // A file that was attached after the form was opened keeps its title.
      const sent = titles.filter(({key}) => field.rowField('title', key) in ctx.state.body)
      return retitleAttachments(tx, deps.keys, {meetingId: row.id, id: item.id, version}, sent)
    },
  })
  form('paperRemoval', {
    postTo: `${itemRoute}/papers/:file/removal`,
    run: (tx, {row, item}, _, {param}) => removeAttachment(tx, {meetingId: row.id, id: item.id, file: param('file')}),
    flash: 'agenda.said.paperRemoved',
  })
  itemForms(
    router,
    deps,
    'pack.form',
  )('replacement', {
    path: `${itemRoute}/papers/:file/replacement`,
    messages: 'pack',
    async load(ctx) {
      const {row, item} = await editableItemOf(ctx, deps)
      const file = (await filesOfRecord(deps.db, itemSubject, item.id)).find(({id}) => id === ctx.params.file)
      if (!file) throw notFound()
      return {row, item, file}
    },
    requireOpen({row, file}) {
      if (isOver(row)) throw conflict('meeting.problem.over')
      if (file.replacedBy) throw conflict('pack.problem.replaced')
    },
    fields: {file: field.file()},
    lead: ({file}) => ({name: fileName(deps, file)}),
    run: (tx, {row, item, file}, input) =>
      replaceAttachment(tx, deps.keys, {meetingId: row.id, id: item.id, file: file.id}, input.file),
    respond: (id, {item}, ctx) => answer(ctx, item, [id], 'pack.form.replacement.said'),
  })

  formGroup(router, deps, {messages: 'pack', above: meetingCrumbs})('seen', {
    postTo: `${meetingPath(':id')}/changes/seen`,
    async load(ctx) {
      const row = await meetingOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'answer', meetingSubject, row)) throw forbidden()
      return row
    },
    fields: {upTo: field.hidden(z.string('form.required').regex(idPattern, 'form.unreadable'))},
    run: (tx, {id}, {upTo}) => acknowledgeChanges(tx, id, upTo),
  })
}

/**
 * Processes newly uploaded files for the meeting pack, and returns a warning that names those the secretary must check.
 * Processing that exceeds the wait limit continues in the background.
 */
export async function notJoined(
  deps: Deps,
  caller: Caller,
  item: {id: string},
  ids: string[],
): Promise<Message | null> {
  const all = await filesOfRecord(deps.db, itemSubject, item.id)
  const files = all.filter((file) => ids.includes(file.id))
  await Promise.race([readEnclosures(deps, caller, files), pause(patienceMs, null, {ref: false})])
  const renditions = await renditionsOf(deps.db, files)
  const namesOf = (outcome: string) =>
    files
      .filter(({id}) => (renditions.get(id)?.outcome ?? 'waiting') === outcome)
      .map((file) => `“${fileName(deps, file)}”`)
      .join(', ')
      .slice(0, longestNames)
  const values = {encrypted: namesOf('encrypted'), broken: namesOf('broken')}
  const which = values.encrypted ? (values.broken ? 'both' : 'encrypted') : values.broken ? 'broken' : null
  if (which) return {key: `pack.notJoined.${which}`, values}
  const outcome = ['linked', 'unfaithful', 'waiting', 'converted'].find(namesOf)
  return outcome ? {key: `pack.uploaded.${outcome}`, values: {names: namesOf(outcome)}} : null
}
