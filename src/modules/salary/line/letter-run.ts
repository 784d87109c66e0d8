// A print run of a round's salary letters. A large run is divided into parts, each of which is one page or Word file.

import type {Deps, Reader, Translate} from '#core'
import {translator} from '#core'
import {orNotFound, pluckIds} from '#lib'
import {streamZip} from '#lib/zip'
import {buildDocumentWordFile, signerNote, toSafeFileName} from '#services/documents'
import {storeExportFile} from '#services/exports'
import type {JobRunner} from '#services/jobs'
import {salaryRoundEntity} from '../round/round.store.ts'
import {roundName, roundPath} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {amendmentWarnings, buildSalaryLetters} from './letter.paper.ts'
import {type LetterSelection, listLetterLineIds, loadLetterLines} from './line.store.ts'

export const lettersPerPart = 200

/** The IDs of the results in each part of a run. A run without letters has one empty part. */
export async function listLetterParts(db: Reader, roundId: string, selection: LetterSelection): Promise<string[][]> {
  const ids = pluckIds(await listLetterLineIds(db, roundId, selection))
  const length = Math.max(1, Math.ceil(ids.length / lettersPerPart))
  return Array.from({length}, (_, at) => ids.slice(at * lettersPerPart, (at + 1) * lettersPerPart))
}

const th = translator('th')

/** Builds the letters of the part with this index, and the warnings for their signer. */
export async function buildLetterPart(
  deps: Deps,
  round: SalaryRoundTable,
  parts: string[][],
  at: number,
  t: Translate,
) {
  const lines = await loadLetterLines(deps.db, orNotFound(parts[at]))
  const letters = await buildSalaryLetters(deps, round, lines)
  // The leading zeros keep the files in order in a folder.
  const part = String(at + 1).padStart(String(parts.length).length, '0')
  const title =
    parts.length > 1
      ? th('salaryRound.paper.lettersPart', {title: letters.title, part, parts: parts.length})
      : letters.title
  return {
    view: 'salary/letters',
    model: {...letters, title, back: roundPath(round.id)},
    notes: amendmentWarnings(lines).map((warning) => signerNote(t, warning)),
  }
}

export type LetterRunPayload = LetterSelection & {roundId: string}

/** Writes every part of a run as a Word file, and stores the files in one ZIP file for the requester. */
export const exportSalaryLetters: JobRunner = async (deps, run) => {
  const {roundId, ...selection} = run.payload as LetterRunPayload
  const round = await salaryRoundEntity.require(deps.db, run.caller.ability, roundId, 'edit')
  const parts = await listLetterParts(deps.db, roundId, selection)
  const total = parts.flat().length
  const files = []
  let count = 0
  for (const at of parts.keys()) {
    if (run.signal.aborted) return null
    run.progress(at / parts.length, {key: 'salaryRound.letterRun.progress', values: {count, total}})
    const {notes, ...sheet} = await buildLetterPart(deps, round, parts, at, th)
    const content = await buildDocumentWordFile(deps, sheet, notes)
    files.push({name: toSafeFileName(sheet.model.title), content, options: {compress: false}})
    count += sheet.model.letters.length
  }
  const name = toSafeFileName(th('salaryRound.paper.letters', {round: roundName(round, th)}), 'zip')
  return storeExportFile(deps, run, {name, mediaType: 'application/zip'}, streamZip(files), (tx, until) => {
    salaryRoundEntity.tell(tx, round, 'printed', {after: {count}})
    return {said: {key: 'salaryRound.letterRun.ready', values: {count, files: files.length, until}}}
  })
}
