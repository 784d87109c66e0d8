import type {Translate} from '#core'
import type {FileView} from '#services/files'
import type {FindingResponseTable, FindingTable} from '../tables.ts'
import {findingVersionNumber} from './answer.ts'

type ResponseContext = {finding: Pick<FindingTable, 'edition'>; files: ReadonlyMap<string, FileView[]>}

/**
 * Builds the view model of an agency's response, with its files and the auditors' reply (view
 * `audit/auditee/_response`). The reply does not name its author.
 */
export const buildResponseView = (row: FindingResponseTable, {finding, files}: ResponseContext, t: Translate) => ({
  stance: t(`auditee.stance.${row.stance}`),
  toEdition: findingVersionNumber(finding) > 1 ? t('answer.toEdition', {edition: findingVersionNumber(row)}) : null,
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
