import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight} from '../decimal.ts'
import type {PageReader} from '../reader.ts'
import {positionTypes} from './competencies.ts'
import {roundPaper} from './round.paper.ts'
import {
  appraisalsPath,
  bandField,
  bandsOf,
  competenciesIn,
  roundName,
  roundPath,
  roundsPath,
  typeField,
} from './round.ts'

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `appraisalRound.field.${name}`,
  ...more,
})

type Choices = {units: {id: string; name: string; kind: string}[]; years: readonly number[]}

/** The form that makes the rounds of a fiscal year for all kinds of staff. */
export function newRoundsForm({units, years}: Choices, formState: FormState, {t}: PageReader) {
  const usual = units.find(({kind}) => kind === 'province') ?? units[0]
  const place = {
    title: t('appraisalRound.make.title'),
    lead: t('appraisalRound.make.lead'),
    verb: t('appraisalRound.make.submit'),
    above: [{label: t('appraisalRound.many'), href: appraisalsPath}],
    action: roundsPath,
    back: appraisalsPath,
  }
  const fields = [
    field('fiscalYear', 'select', {
      options: years.map((year) => ({value: String(year), label: String(year)})),
      blank: null,
    }),
    field('unitId', 'select', {options: units.map(({id, name}) => ({value: id, label: name}))}),
  ]
  return formPage(place, fields, formState, t, {fiscalYear: String(years[0]), unitId: usual?.id ?? ''})
}

/** The frame of a form about a round; its texts are the messages under `appraisalRound.<form>`. */
function placeOf(round: AppraisalRoundTable, form: string, action: string, reader: PageReader) {
  const {t} = reader
  const back = roundPath(round.id)
  return {
    title: t(`appraisalRound.${form}.title`),
    lead: t(`appraisalRound.${form}.lead`),
    verb: t(`appraisalRound.${form}.submit`),
    above: [
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: back},
    ],
    action: `${back}/${action}`,
    back,
    version: round.version,
  }
}

export function announcementPage(round: AppraisalRoundTable, formState: FormState, reader: PageReader) {
  const {lang, t} = reader
  const day = (of: string) => formatDay(of, lang, 'numeric')
  const bands = bandsOf(round)
  const {forAll, byType} = competenciesIn(round)
  const fields = [
    field('method', 'textarea', {rows: 5, max: 8000}),
    field('resultsWeight', 'number'),
    field('behaviourWeight', 'number'),
    ...bands
      .slice(0, -1)
      .map(({grade}, at) => field(bandField(at), 'number', {label: 'appraisalRound.field.band', values: {grade}})),
    field('lateLimit', 'number', {optional: true, help: 'appraisalRound.field.lateLimitHelp'}),
    ...['agreedBy', 'scoredBy', 'reviewedBy', 'acknowledgedBy'].map((name) => field(name, 'date')),
    field('forAll', 'textarea', {rows: 6, help: 'appraisalRound.field.forAllHelp'}),
    ...positionTypes.map((type, at) =>
      field(typeField(at), 'textarea', {
        label: 'appraisalRound.field.byType',
        values: {type},
        rows: 3,
        optional: true,
        max: 4000,
      }),
    ),
  ]
  return formPage(placeOf(round, 'settle', 'edit', reader), fields, formState, t, {
    method: round.method,
    resultsWeight: formatWeight(round.resultsWeight),
    behaviourWeight: formatWeight(round.behaviourWeight),
    ...Object.fromEntries(bands.map(({from}, at) => [bandField(at), formatWeight(from)])),
    lateLimit: round.lateLimit === null ? '' : String(round.lateLimit),
    agreedBy: day(round.agreedBy),
    scoredBy: day(round.scoredBy),
    reviewedBy: day(round.reviewedBy),
    acknowledgedBy: day(round.acknowledgedBy),
    forAll: forAll.join('\n'),
    ...Object.fromEntries(positionTypes.map((type, at) => [typeField(at), (byType[type] ?? []).join('\n')])),
  })
}

/** The form for sending the announcement up, with the route and a note to those who decide. */
export function proposalPage(round: AppraisalRoundTable, formState: FormState, reader: PageReader) {
  const {t} = reader
  const options = roundPaper.routes.map(({id, label}) => ({value: id, label: t(label)}))
  const fields = [field('route', 'radios', {options}), field('note', 'textarea', {optional: true, max: 2000})]
  const {version: _, ...place} = placeOf(round, 'propose', 'proposal', reader)
  return formPage(place, fields, formState, t, {route: roundPaper.routes[0].id})
}

export function publicationPage(round: AppraisalRoundTable, formState: FormState, reader: PageReader) {
  const fields = [field('announcementNumber', 'text', {max: 120, width: 'medium'}), field('announcedOn', 'date')]
  return formPage(placeOf(round, 'publish', 'announcement', reader), fields, formState, reader.t, {
    announcedOn: formatDay(reader.today, reader.lang, 'numeric'),
  })
}
