import {setTimeout as pause} from 'node:timers/promises'
import {z} from 'zod'
import {type Caller, can, type Deps} from '#core'
import {conflict, forbidden, idPattern, type Message, notFound} from '#lib'
import {
  filesOfRecord,
  listLatestFileVersions,
  loadRenditions,
  readFileDisplayTitle,
  readFileName,
} from '#services/files'
import {type Ctx, field, formGroup, type Routes, redirectAfterChange} from '#web'
import {isMeetingOver, meetingPath, meetingSubject} from '../meeting/meeting.ts'
import {meetingCrumbs, requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import type {AgendaItemTable} from '../tables.ts'
import {acknowledgeAgendaChanges} from './agenda-change.ts'
import {agendaItemPath, agendaItemSubject} from './agenda-item.ts'
import {
  addAgendaAttachments,
  removeAgendaAttachment,
  replaceAgendaAttachment,
  retitleAgendaAttachments,
} from './agenda-papers.actions.ts'
import {
  buildAttachmentTitleFields,
  filesWithTitlesFields,
  pairFilesWithTitles,
  validateAttachmentTitles,
} from './agenda-papers.fields.ts'
import {renderEnclosures} from './enclosure.ts'
import {
  agendaItemRoute,
  createAgendaItemFormGroup,
  loadEditableAgendaItem,
  useItemTitleAsPageSubtitle,
} from './item-reading.ts'

/**
 * Limits the list of file names in a flash message, which is stored in a cookie. The item's page lists all the files.
 */
const maxNamesLength = 300
const maxWaitMs = 10_000

export function agendaAttachmentRoutes(router: Routes, deps: Deps): void {
  const form = createAgendaItemFormGroup(router, deps, 'agenda')
  const answer = async (ctx: Ctx, item: AgendaItemTable, ids: string[], key: string) =>
    redirectAfterChange(
      ctx,
      agendaItemPath(item),
      (await renderEnclosuresAndBuildWarning(deps, ctx.state.caller, item, ids)) ?? {key},
    )
  form('papers', {
    path: `${agendaItemRoute}/papers`,
    fields: filesWithTitlesFields,
    check: validateAttachmentTitles,
    version: ({item}) => item.version,
    page: useItemTitleAsPageSubtitle,
    run: (tx, {row, item}, input) => addAgendaAttachments(tx, deps.keys, row.id, item.id, pairFilesWithTitles(input)),
    respond: (ids, {item}, ctx) => answer(ctx, item, ids, 'agenda.said.papers'),
  })
  form('titles', {
    path: `${agendaItemRoute}/papers/titles`,
    async load(ctx) {
      const {row, item} = await loadEditableAgendaItem(ctx, deps)
      return {row, item, files: listLatestFileVersions(await filesOfRecord(deps.db, agendaItemSubject, item.id))}
    },
    requireOpen({row}) {
      if (isMeetingOver(row)) throw conflict('meeting.problem.over')
    },
    fields: {titles: buildAttachmentTitleFields(new Map())},
    adapt: ({files}) => ({
      titles: buildAttachmentTitleFields(new Map(files.map((file) => [file.id, readFileName(deps, file)]))),
    }),
    values: ({files}) =>
      Object.fromEntries(files.map((file) => [field.rowField('title', file.id), readFileDisplayTitle(deps, file)])),
    version: ({item}) => item.version,
    run(tx, {row, item}, {titles}, {version, ctx}) {
      // A file that was attached after the form was opened keeps its title.
      const sent = titles.filter(({key}) => field.rowField('title', key) in ctx.state.body)
      return retitleAgendaAttachments(tx, deps.keys, {meetingId: row.id, id: item.id, version}, sent)
    },
  })
  form('paperRemoval', {
    postTo: `${agendaItemRoute}/papers/:file/removal`,
    run: (tx, {row, item}, _, {param}) =>
      removeAgendaAttachment(tx, {meetingId: row.id, id: item.id, file: param('file')}),
    flash: 'agenda.said.paperRemoved',
  })
  createAgendaItemFormGroup(
    router,
    deps,
    'pack.form',
  )('replacement', {
    path: `${agendaItemRoute}/papers/:file/replacement`,
    messages: 'pack',
    async load(ctx) {
      const {row, item} = await loadEditableAgendaItem(ctx, deps)
      const file = (await filesOfRecord(deps.db, agendaItemSubject, item.id)).find(({id}) => id === ctx.params.file)
      if (!file) throw notFound()
      return {row, item, file}
    },
    requireOpen({row, file}) {
      if (isMeetingOver(row)) throw conflict('meeting.problem.over')
      if (file.replacedBy) throw conflict('pack.problem.replaced')
    },
    fields: {file: field.file()},
    lead: ({file}) => ({name: readFileName(deps, file)}),
    run: (tx, {row, item, file}, input) =>
      replaceAgendaAttachment(tx, deps.keys, {meetingId: row.id, id: item.id, file: file.id}, input.file),
    respond: (id, {item}, ctx) => answer(ctx, item, [id], 'pack.form.replacement.said'),
  })

  formGroup(router, deps, {messages: 'pack', above: meetingCrumbs})('seen', {
    postTo: `${meetingPath(':id')}/changes/seen`,
    async load(ctx) {
      const row = await requireVisibleMeeting(ctx, deps)
      const {ability} = ctx.state.caller
      if (!can(ability, 'answer', meetingSubject, row) && !can(ability, 'edit', meetingSubject, row)) throw forbidden()
      return row
    },
    fields: {upTo: field.hidden(z.string('form.required').regex(idPattern, 'form.unreadable'))},
    run: (tx, {id}, {upTo}) => acknowledgeAgendaChanges(tx, id, upTo),
  })
}

/**
 * Processes newly uploaded files for the meeting pack, and returns a warning that names those the secretary must check.
 * Processing that exceeds the wait limit continues in the background.
 */
export async function renderEnclosuresAndBuildWarning(
  deps: Deps,
  caller: Caller,
  item: {id: string},
  ids: string[],
): Promise<Message | null> {
  const all = await filesOfRecord(deps.db, agendaItemSubject, item.id)
  const files = all.filter((file) => ids.includes(file.id))
  await Promise.race([renderEnclosures(deps, caller, files), pause(maxWaitMs, null, {ref: false})])
  const renditions = await loadRenditions(deps.db, files)
  const namesOf = (outcome: string) =>
    files
      .filter(({id}) => (renditions.get(id)?.outcome ?? 'waiting') === outcome)
      .map((file) => `“${readFileName(deps, file)}”`)
      .join(', ')
      .slice(0, maxNamesLength)
  const values = {encrypted: namesOf('encrypted'), broken: namesOf('broken')}
  const which = values.encrypted ? (values.broken ? 'both' : 'encrypted') : values.broken ? 'broken' : null
  if (which) return {key: `pack.notJoined.${which}`, values}
  const outcome = ['linked', 'unfaithful', 'waiting', 'converted'].find(namesOf)
  return outcome ? {key: `pack.uploaded.${outcome}`, values: {names: namesOf(outcome)}} : null
}
