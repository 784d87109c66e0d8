import type {Translate} from '#core'
import type {ShownFile} from '#services/files'
import type {FindingResponseTable, FindingTable} from '../tables.ts'
import {editionOf} from './answer.ts'

type Around = {finding: Pick<FindingTable, 'edition'>; files: ReadonlyMap<string, ShownFile[]>}

/**
 * Builds the view model of an agency's response, with its files and the auditors' reply (view
 * `audit/auditee/_response`). The reply does not name its author.
 */
export const shownAnswer = (row: FindingResponseTable, {finding, files}: Around, t: Translate) => ({
  stance: t(`auditee.stance.${row.stance}`),
  toEdition: editionOf(finding) > 1 ? t('answer.toEdition', {edition: editionOf(row)}) : null,
  reasons: row.reasons,
  action: row.action,
  owner: row.owner,
  actionDueOn: row.actionDueOn,
  files: files.get(row.id) ?? [],
  givenByName: row.givenByName,
  givenOn: row.givenOn,
  confirmedByName: row.confirmedByName,
  confirmedOn: row.confirmedOn,
  returned:
    row.returnedOn === null
      ? null
      : {name: row.returnedByName ?? '', onDay: row.returnedOn, words: row.returnedWords ?? ''},
  reply: row.reply === null ? null : {words: row.reply, onDay: row.repliedOn},
})
