import {acceptedFiles} from '#lib/file-kinds'
import type {PageReader} from '#modules/audit'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {qualityPath} from '../quality-tabs.ts'
import {speakFor} from '../readiness/collectors.ts'
import {asksOf} from '../readiness/readiness.page.ts'
import {type Standard, standardPath} from '../standard/standard.ts'
import {newEvidencePath, withdrawalPath} from './evidence.ts'
import type {StandardEvidenceTable} from './tables.ts'

const fieldsOf = (t: PageReader['t']): readonly FieldDefinition[] => [
  {
    name: 'conforms',
    kind: 'radios',
    label: 'readiness.field.conforms',
    options: [
      {value: 'yes', label: t('readiness.conforms.yes')},
      {value: 'no', label: t('readiness.conforms.no')},
    ],
  },
  {name: 'words', kind: 'textarea', label: 'readiness.field.words', help: 'readiness.evidence.wordsHelp', max: 4000},
  {name: 'fromDay', kind: 'date', label: 'readiness.field.fromDay'},
  {name: 'toDay', kind: 'date', label: 'readiness.field.toDay', optional: true},
  {
    name: 'files',
    kind: 'file',
    label: 'readiness.evidence.files',
    optional: true,
    multiple: true,
    accept: acceptedFiles(),
  },
]

const aboveOf = (code: string, t: PageReader['t']) => [
  {label: t('quality.nav'), href: qualityPath},
  {label: code, href: standardPath(code)},
]

/** The title says what has to be shown, because the standard's code alone says little. */
export const newEvidencePage = ({code, ...name}: Standard, formState: FormState, {lang, t, today}: PageReader) =>
  formPage(
    {
      title: t('readiness.evidence.new', {code, name: name[lang]}),
      above: aboveOf(code, t),
      lead: speakFor[code] ? t('readiness.evidence.lead') : asksOf(code, t),
      verb: t('readiness.addEvidence'),
      action: newEvidencePath(code),
      back: standardPath(code),
    },
    fieldsOf(t),
    formState,
    t,
    {conforms: 'yes', fromDay: formatDay(today, lang, 'numeric')},
  )

export const withdrawalPage = ({id, standard, version}: StandardEvidenceTable, formState: FormState, {t}: PageReader) =>
  formPage(
    {
      title: t('readiness.evidence.withdrawTitle', {code: standard}),
      above: aboveOf(standard, t),
      lead: t('readiness.evidence.withdrawLead'),
      verb: t('readiness.evidence.withdraw'),
      action: withdrawalPath(id),
      back: standardPath(standard),
      version,
    },
    [{name: 'reason', kind: 'textarea', label: 'readiness.evidence.reason', max: 1000}],
    formState,
    t,
  )
