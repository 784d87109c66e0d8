import {can} from '#core'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {formatDecimal, formatWeight} from '../decimal.ts'
import type {PageReader} from '../reader.ts'
import {levelField, noteField, shareSubject} from './appraisal.ts'
import {placeOf, type ShareRead} from './share.page.ts'
import {sayScore} from './share-card.page.ts'
import type {AppraisalItemTable} from './tables.ts'

/** Officials rate themselves in whole levels, which are easy to tap on a phone. */
const wholeLevels = ['1', '2', '3', '4', '5'].map((value) => ({value, label: value}))

type LevelsRead = ShareRead & {reported: ReadonlyMap<string, number>}

/** The form for levels from 1 to 5. Assessors also see how the official rated each item. */
export function levelsPage(read: LevelsRead, by: 'self' | 'assessor', formState: FormState, reader: PageReader) {
  const {items, share} = read
  const {ability, t, today} = reader
  const assesses = by === 'assessor'
  const scores = can(ability, 'assess', shareSubject, share) ? 'scores' : 'scoresOnPaper'
  const keyPrefix = assesses ? scores : 'selfAssessment'
  const place = placeOf(read, keyPrefix, assesses ? 'scores' : 'self-assessment', reader)
  const page = formPage(place, fieldsOf(items, assesses), formState, t, valuesOf(read, assesses))
  const row = (item: AppraisalItemTable) => ({
    target: item.target,
    expected: item.expected === null ? null : String(item.expected),
    weight: formatWeight(item.weight),
    selfScore: assesses ? sayScore(item.selfScore) : null,
    level: page.form.fields[levelField(item)] ?? null,
    note: page.form.fields[noteField(item)] ?? null,
  })
  const isOver = !assesses || share.endsOn <= today
  return {
    ...page,
    help: t(assesses ? 'appraisal.levelsHelp' : 'appraisal.selfLevelsHelp'),
    selfComment: assesses ? share.selfComment : null,
    parts: (['result', 'competency'] as const).map((kind) => ({
      title: t(`appraisal.part.${kind}`),
      rows: items.filter((item) => item.kind === kind).map(row),
    })),
    comment: page.form.fields.comment ?? null,
    send: isOver ? {name: 'finished', label: t(`appraisal.${keyPrefix}.send`)} : null,
    notYet: isOver ? null : t('appraisal.scores.notYet', {day: share.endsOn}),
  }
}

function fieldsOf(items: readonly AppraisalItemTable[], assesses: boolean): FieldDefinition[] {
  const level = (item: AppraisalItemTable): FieldDefinition => ({
    name: levelField(item),
    label: 'appraisal.levelOf',
    values: {item: item.name},
    ...(assesses ? {kind: 'number'} : {kind: 'radios', options: wholeLevels}),
  })
  const note = (item: AppraisalItemTable): FieldDefinition => ({
    name: noteField(item),
    kind: 'text',
    label: 'appraisal.field.note',
    optional: true,
    max: 2000,
  })
  return [
    ...items.flatMap((item) => (assesses ? [level(item), note(item)] : [level(item)])),
    {
      name: 'comment',
      kind: 'textarea',
      label: assesses ? 'appraisal.field.comment' : 'appraisal.field.selfComment',
      optional: true,
      max: 8000,
      rows: 5,
    },
  ]
}

/**
 * The levels given so far. For assessors, an indicator taken from an agreement starts with the level reported there.
 */
function valuesOf({items, share, reported}: LevelsRead, assesses: boolean): Record<string, string> {
  const known = (item: AppraisalItemTable) =>
    assesses ? (item.score ?? reported.get(item.indicatorId ?? '') ?? null) : item.selfScore
  const levels = items.flatMap((item) => {
    const level = known(item)
    return [
      [levelField(item), level === null ? '' : formatDecimal(level, 2)],
      [noteField(item), item.note ?? ''],
    ]
  })
  return {...Object.fromEntries(levels), comment: (assesses ? share.comment : share.selfComment) ?? ''}
}
