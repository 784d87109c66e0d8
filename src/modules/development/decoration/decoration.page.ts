// The rows of a year's list in words, the form of each view, and the table by which it was made.

import type {Translate} from '#core'
import {officialPath} from '#modules/personnel'
import type {Lang} from '#thai'
import {callout, fact} from '#web'
import type {Listed} from './list.ts'
import {citation, highestOf, type Terms} from './reach.ts'

export const heads = ['name', 'post', 'held', 'decoration', 'why'].map((each) => `decoration.field.${each}`)

function notesOf({why, proposal}: Listed, t: Translate): string[] {
  const reasons = why.map(({key, values}) => t(key, values))
  if (!proposal) return reasons
  const {ground, letter, sentOn, gazette, grantedOn, whyDropped, recordedByName: name} = proposal
  return [
    ...(reasons.length > 0 ? [t('decoration.note.against'), ...reasons] : []),
    t('decoration.note.by', {name}),
    ground && t('decoration.note.ground', {ground}),
    letter && sentOn && t('decoration.note.sent', {letter, day: sentOn}),
    gazette && grantedOn && t('decoration.note.announced', {gazette, day: grantedOn}),
    whyDropped,
  ].filter((each) => each !== null)
}

export function listedRow(row: Listed, unit: string, t: Translate) {
  const {id, name, post} = row.career
  const highest = highestOf(row.career)
  const cells = [
    post,
    highest ? t('decoration.heldOn', {name: highest.name, day: highest.on}) : '',
    row.decoration ?? '',
  ]
  return {id: row.id, name, href: officialPath(id), under: unit, cells: [...cells, notesOf(row, t).join(' · ')]}
}

export const certaintyOf = (lang: Lang, t: Translate) =>
  callout(
    citation.certainty === 'confirmed' ? 'info' : 'attention',
    t('decoration.certainty', {certainty: t(`rules.certainty.${citation.certainty}`)}),
    `${citation.instrument} · ${citation.note[lang]}`,
  )

/** The table as facts: for each level its classes with their conditions. */
export function tableOf({ladders, serviceYears, medalYears}: Terms, t: Translate) {
  const of = (key: string, values: Record<string, string | number>) => t(`decoration.table.${key}`, values)
  return [
    ...Object.entries(serviceYears).map(([kind, years]) => fact(kind, of('service', {years}))),
    fact(t('decoration.table.medal'), of('service', {years: medalYears})),
    ...Object.entries(ladders).map(([grade, steps]) => {
      const sentences = steps.map(({class: name, levelYears, salary, salaryYears, after, afterYears = 0}) =>
        [
          name,
          levelYears && of('level', {years: levelYears}),
          salary && of('salary', {salary: salary * 100}),
          salaryYears && of('paid', {years: salaryYears}),
          after && of('after', {name: after, years: afterYears}),
        ]
          .filter(Boolean)
          .join(' '),
      )
      return fact(
        grade.replace(/[a-z]+$/, (group) => t(`entry.value.payGroup.${group}`)),
        sentences.join(' / '),
      )
    }),
  ]
}
