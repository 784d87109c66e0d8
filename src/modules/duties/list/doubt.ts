// A list that is an earlier year's, or was not read in its source, says so wherever somebody judges by it.

import {type Translate, translator} from '#core'
import type {Note} from '#services/documents'
import {callout} from '#web'
import type {DutyTable} from '../duty.ts'

/** Their assessors issue a new list each year; the other kinds rest on laws that stay. */
export const isIssuedYearly = ({kind}: DutyTable): boolean => kind === 'openness' || kind === 'pmqa'

const isOutdated = (duty: DutyTable): boolean => isIssuedYearly(duty) && duty.listYear < duty.fiscalYear

export const isDoubted = (duty: DutyTable): boolean => duty.listCertainty !== 'confirmed' || isOutdated(duty)

/** For the partial `callout`. */
export function doubtOf(duty: DutyTable, t: Translate) {
  if (!isDoubted(duty)) return null
  const {listCertainty, listSource: source, listYear, fiscalYear, listEditedOn: day} = duty
  const title = [
    listCertainty !== 'confirmed' && t(`duty.listCertainty.${listCertainty}`),
    isOutdated(duty) && t('dutyList.outdated', {listYear, fiscalYear}),
  ]
  const text = [t('duty.listFrom', {source}), day && t('dutyList.edited', {day})]
  return callout('info', title.filter(Boolean).join(' · '), text.filter(Boolean).join(' · '))
}

/** Above a form, unless that was refused. */
export const doubted = <Page extends {refused: object | null}>(page: Page, duty: DutyTable, t: Translate) => ({
  ...page,
  refused: page.refused ?? doubtOf(duty, t),
})

/** The doubt as a note that is printed with a document, until the office names the source of its list. */
export function doubtNotes(duty: DutyTable, t: Translate): Note[] {
  const textIn = (language: Translate) => {
    const doubt = doubtOf(duty, language)
    return doubt ? `${doubt.title} · ${doubt.text}` : ''
  }
  const text = textIn(t)
  return text ? [{text, href: null, forSigner: textIn(translator('th'))}] : []
}
