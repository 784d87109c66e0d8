import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {PageReader} from '../../reader.ts'
import {numeric, theirsOf, valuesOf} from '../draft/draft.page.ts'
import {findingPath, findingsPath} from '../finding.ts'
import type {FindingTable} from '../tables.ts'
import {otherSources, othersPath} from './others.ts'

export type OtherFindingChoices = {agencies: Option[]; subjects: Option[]; severities: readonly string[]}

export const scanField: FieldDefinition = {
  name: 'files',
  kind: 'file',
  label: 'others.scan',
  help: 'others.scanHelp',
  optional: true,
  multiple: true,
  accept: acceptedFiles(),
}

const letterValues = (row: FindingTable) => ({
  source: row.source,
  sourceLetter: row.sourceLetter ?? '',
  issuedOn: numeric(row.issuedOn),
  receivedOn: numeric(row.receivedOn),
  replyDueOn: numeric(row.replyDueOn),
  agencyId: row.agencyId,
  auditableId: row.auditableId ?? '',
})

const board = (t: Translate) => ({label: t('followUp.board.title'), href: findingsPath})

/** `before`: a finding of the same letter, which need not be typed again. */
export const newOtherFindingPage = (
  choices: OtherFindingChoices,
  before: FindingTable | undefined,
  formState: FormState,
  t: Translate,
) =>
  formPage(
    {
      title: t('followUp.otherForm.title'),
      lead: t('followUp.otherForm.lead'),
      verb: t('followUp.otherForm.submit'),
      above: [board(t)],
      action: othersPath,
      back: findingsPath,
    },
    fieldsOf(choices, t, [scanField]),
    formState,
    t,
    before ? letterValues(before) : {},
  )

/**
 * The form for correcting a finding, which requires a reason. What another person saved meanwhile is shown beside it.
 */
export function correctionPage(
  row: FindingTable,
  choices: OtherFindingChoices,
  formState: FormState,
  {lang, t}: PageReader,
) {
  const back = findingPath(row.id)
  const severities = choices.severities.includes(row.severity)
    ? choices.severities
    : [...choices.severities, row.severity]
  const reason: FieldDefinition = {name: 'reason', kind: 'textarea', label: 'followUp.otherForm.reason', max: 2000}
  return {
    ...formPage(
      {
        title: t('followUp.otherForm.correction'),
        lead: t('followUp.otherForm.correctionLead', {title: row.title}),
        verb: t('followUp.otherForm.submit'),
        above: [board(t), {label: row.title, href: back}],
        action: `${back}/correction`,
        back,
        version: row.version,
      },
      [...fieldsOf({...choices, severities}, t), reason],
      formState,
      t,
      {...valuesOf(row, []), ...letterValues(row)},
    ),
    theirs: theirsOf(formState, lang, t),
  }
}

const long = (name: string, optional = true): FieldDefinition => ({
  name,
  kind: 'textarea',
  label: `finding.field.${name}`,
  max: 8000,
  ...(optional ? {optional} : {}),
})

const fieldsOf = (
  {agencies, subjects, severities}: OtherFindingChoices,
  t: Translate,
  scan: FieldDefinition[] = [],
): FieldDefinition[] => [
  {
    name: 'source',
    kind: 'select',
    label: 'followUp.otherForm.source',
    options: otherSources.map((source) => ({value: source, label: t(`followUp.source.${source}`)})),
  },
  {name: 'sourceLetter', kind: 'text', label: 'followUp.otherForm.letter', max: 120},
  {name: 'issuedOn', kind: 'date', label: 'followUp.otherForm.issuedOn'},
  {name: 'receivedOn', kind: 'date', label: 'finding.field.receivedOn', optional: true},
  {name: 'replyDueOn', kind: 'date', label: 'finding.field.replyDueOn', help: 'others.replyDueHelp', optional: true},
  ...scan,
  {name: 'agencyId', kind: 'select', label: 'audit.agency', options: agencies},
  {
    name: 'auditableId',
    kind: 'select',
    label: 'finding.field.auditableId',
    help: 'others.subjectHelp',
    optional: true,
    options: subjects,
  },
  {name: 'title', kind: 'text', label: 'followUp.column.title', max: 240},
  long('conditionFound', false),
  long('criteria'),
  long('cause'),
  long('effect'),
  long('recommendation', false),
  {
    name: 'severity',
    kind: 'select',
    label: 'followUp.severityLabel',
    options: severities.map((value) => ({value, label: value})),
  },
  {name: 'owner', kind: 'text', label: 'auditee.finding.owner', optional: true, max: 240},
  {name: 'dueOn', kind: 'date', label: 'followUp.column.dueOn'},
  {name: 'damage', kind: 'money', label: 'auditee.finding.damage', help: 'others.damageHelp', optional: true},
  {name: 'toReturn', kind: 'money', label: 'auditee.finding.toReturn', optional: true},
]
