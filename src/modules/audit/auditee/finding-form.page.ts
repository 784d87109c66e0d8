import {acceptedFiles} from '#lib/file-kinds'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {editionOf} from '../finding/answer/answer.ts'
import type {FindingRow} from '../finding/follow-up/follow-up.store.ts'
import type {FindingResponseTable} from '../finding/tables.ts'
import type {PageReader} from '../reader.ts'
import {agencyFindingPath, noticesPath} from './notice.ts'
import {type currentOf, stances} from './response.ts'

/** The field for files of evidence, shared by several forms. */
export const evidenceField: FieldDefinition = {
  name: 'files',
  kind: 'file',
  label: 'auditee.progressForm.files',
  help: 'auditee.delivery.filesHelp',
  optional: true,
  multiple: true,
  accept: acceptedFiles(),
}

const placeOf = (
  finding: FindingRow,
  form: 'responseForm' | 'returnForm' | 'completionReturnForm' | 'progressForm' | 'extensionForm',
  end: string,
  {lang, t}: PageReader,
  version?: number,
) => {
  const back = agencyFindingPath(finding.id)
  const due = finding.dueOn === null ? '' : formatDay(finding.dueOn, lang, 'long')
  return {
    title: t(`auditee.${form}.title`),
    lead: t(`auditee.${form}.lead`, {due}),
    verb: t(`auditee.${form}.submit`),
    above: [
      {label: t('auditee.title'), href: noticesPath},
      {label: finding.title, href: back},
    ],
    action: `${back}/${end}`,
    back,
    ...(version === undefined ? {} : {version}),
  }
}

/**
 * `confirms`: the reader heads the agency. His answer is confirmed with it unless he unticks the box. A further answer
 * begins with the words of the last.
 */
export function responseForm(
  finding: FindingRow,
  {waiting, confirmed, confirms}: ReturnType<typeof currentOf> & {confirms: boolean},
  formState: FormState,
  reader: PageReader,
) {
  const {lang, t} = reader
  const fields: FieldDefinition[] = [
    {
      name: 'stance',
      kind: 'radios',
      label: 'auditee.responseForm.stance',
      options: stances.map((stance) => ({value: stance, label: t(`auditee.stance.${stance}`)})),
    },
    {
      name: 'reasons',
      kind: 'textarea',
      label: 'auditee.responseForm.reasons',
      help: 'auditee.responseForm.reasonsHelp',
      optional: true,
      max: 8000,
    },
    {
      name: 'action',
      kind: 'textarea',
      label: 'auditee.responseForm.action',
      help: 'auditee.responseForm.actionHelp',
      optional: true,
      max: 8000,
    },
    {
      name: 'owner',
      kind: 'text',
      label: 'auditee.responseForm.owner',
      help: 'auditee.responseForm.actionHelp',
      optional: true,
      max: 240,
    },
    {
      name: 'actionDueOn',
      kind: 'date',
      label: 'auditee.responseForm.actionDueOn',
      help: 'auditee.responseForm.actionHelp',
      optional: true,
    },
    {...evidenceField, label: 'answer.files'},
    ...(confirms
      ? [
          {
            name: 'confirm',
            kind: 'checkbox',
            label: 'auditee.responseForm.confirm',
            help: 'auditee.responseForm.confirmHelp',
            optional: true,
          } as const,
        ]
      : []),
  ]
  // only on a new form: after a refusal the box stays as he left it
  const confirm: Record<string, string> = confirms && formState.values === null ? {confirm: 'yes'} : {}
  const last = waiting ?? confirmed
  const values: Record<string, string> = last
    ? {
        ...confirm,
        stance: last.stance,
        reasons: last.reasons ?? '',
        action: last.action ?? '',
        owner: last.owner ?? '',
        actionDueOn: last.actionDueOn === null ? '' : formatDay(last.actionDueOn, lang, 'numeric'),
      }
    : confirm
  const place = placeOf(finding, 'responseForm', 'response', reader, waiting?.version ?? 0)
  return formPage(
    {...place, hidden: [{name: 'edition', value: String(editionOf(finding))}]},
    fields,
    formState,
    t,
    values,
  )
}

export const returnForm = (
  finding: FindingRow,
  waiting: FindingResponseTable,
  formState: FormState,
  reader: PageReader,
) =>
  formPage(
    placeOf(finding, 'returnForm', 'return', reader, waiting.version),
    [{name: 'words', kind: 'textarea', label: 'auditee.returnForm.words', max: 2000}],
    formState,
    reader.t,
  )

export const completionReturnForm = (finding: FindingRow, formState: FormState, reader: PageReader) =>
  formPage(
    placeOf(finding, 'completionReturnForm', 'completion/return', reader, finding.version),
    [{name: 'words', kind: 'textarea', label: 'auditee.completionReturnForm.words', max: 2000}],
    formState,
    reader.t,
  )

export const progressForm = (finding: FindingRow, formState: FormState, reader: PageReader) =>
  formPage(
    placeOf(finding, 'progressForm', 'progress', reader),
    [
      {
        name: 'percent',
        kind: 'number',
        label: 'auditee.progressForm.percent',
        help: 'auditee.progressForm.percentHelp',
      },
      {name: 'words', kind: 'textarea', label: 'auditee.progressForm.words', max: 8000},
      evidenceField,
    ],
    formState,
    reader.t,
    {percent: String(finding.percent ?? '')},
  )

export const extensionForm = (finding: FindingRow, formState: FormState, reader: PageReader) =>
  formPage(
    placeOf(finding, 'extensionForm', 'extension', reader),
    [
      {name: 'newDueOn', kind: 'date', label: 'auditee.extensionForm.newDueOn'},
      {name: 'words', kind: 'textarea', label: 'auditee.extensionForm.words', max: 4000},
    ],
    formState,
    reader.t,
  )
