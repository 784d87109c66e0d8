// Exports a long list in the background to a file that only the requester may download. After a crash, the job restarts
// from the beginning.
import {can, canSome, type Deps, type RecordKind, type Tx, transact, translator} from '#core'
import {addMs, dayMs, type Message, pluckIds} from '#lib'
import {completeStreamedFile, storeFileStream} from '#services/files'
import type {JobResult, JobRun, JobRunner} from '#services/jobs'
import {
  createListSheetLoader,
  type ExportFileFormat,
  type List,
  mediaTypes,
  type SpreadsheetExport,
  type SpreadsheetExportLoader,
  type SpreadsheetExportParams,
  streamSheetChunks,
  translateSheet,
} from '#services/lists'
import {readSetting} from '#services/settings'
import {listExportGrantIds, listExportJobKinds, selectReadableExportIds} from './export.store.ts'

export type ExportPayload = SpreadsheetExportParams & {form: ExportFileFormat}

const rowsPerProgressUpdate = 500

/** Creates the background job that exports a list, with the rows that the requester may export when the job runs. */
export const createExportJob =
  (sheetOf: SpreadsheetExportLoader): JobRunner =>
  async (deps, run) => {
    const {payload, caller, progress, signal} = run
    const {form, ...params} = payload as ExportPayload
    const sheet = translateSheet(await sheetOf(deps, caller, params), params.lang, form)
    let count = 0
    async function* rows() {
      for await (const row of sheet.rows) {
        if (signal.aborted) return
        if (count % rowsPerProgressUpdate === 0)
          progress(sheet.count ? count / sheet.count : 0, progressMessage(sheet, count))
        count += 1
        yield row
      }
    }
    const file = {name: `${sheet.name}.${form}`, mediaType: mediaTypes[form]}
    return storeExportFile(deps, run, file, streamSheetChunks({...sheet, rows: rows()}, form), (tx, until) => {
      for (const event of [sheet.eventOf(count)].flat()) tx.record(event)
      return {said: {key: 'export.ready', values: {name: sheet.name, count, until}}, rows: count}
    })
  }

/** Creates the job that exports a declared list. The list is loaded when the job first runs. */
export const createListExportJob = (loadList: () => Promise<List>): JobRunner =>
  createExportJob(async (...request) => createListSheetLoader(await loadList())(...request))

/**
 * Stores a job's file for its requester and concludes the job, unless the job was stopped meanwhile.
 * @param record records the export in the audit trail, and returns the job's message. The file expires at `until`.
 */
export async function storeExportFile(
  deps: Deps,
  {id, caller, conclude, signal}: JobRun,
  {name, mediaType}: {name: string; mediaType: string},
  content: AsyncIterable<Uint8Array>,
  record: (tx: Tx, until: string) => JobResult,
): Promise<JobResult | null> {
  const file = await storeFileStream(deps, caller, {name, mediaType, subject: 'Export', subjectId: id}, content)
  if (signal.aborted) return null
  return transact(deps, caller, async (tx) => {
    const days = await readSetting(tx.db, 'exports.keptDays', tx.today)
    const until = addMs(tx.now, days * dayMs)
    await completeStreamedFile(tx, file, until)
    const result = {
      location: `/files/${file.id}`,
      open: {key: 'export.download'},
      grantIds: pluckIds(caller.actor.grants),
      ...record(tx, until),
    }
    await conclude(tx, result)
    return result
  })
}

const progressMessage = ({name, count: of}: SpreadsheetExport, count: number): Message =>
  of === null
    ? {key: 'export.writing', values: {name, count}}
    : {key: 'export.writingOf', values: {name, count, of: Math.max(of, count)}}

/**
 * The record type of exported files, each of which belongs to its job. The requester may download a file only while
 * still allowed to export that list and still holding every role that the export was made with.
 */
export const exportFileRecordKind: RecordKind = {
  label: 'export.record',
  readable: (db, ability) => (canSome(ability, 'read', 'Export') ? selectReadableExportIds(db, ability) : null),
  href: (id) => `/jobs/${id}`,
  async names(db, ids, lang) {
    const t = translator(lang)
    return new Map((await listExportJobKinds(db, ids)).map(({id, kind}) => [id, t(`job.kind.${kind}`)]))
  },
  confidential: true,
  hidesFiles: async ({db}, ability, id) =>
    (await listExportGrantIds(db, id)).some((grantId) => !can(ability, 'rely', 'Export', {grantId})),
}
