import {canSome} from '#core'
import {type PageReader, pageHead} from '#web'
import {formBadge} from '../appraisal/appraisal.page.ts'
import type {AppraisalRow} from '../appraisal/appraisal.store.ts'
import {assessmentsPath, formPath, reviewsPath} from '../appraisal/appraisal.ts'
import {assessorsPath, unitAssessorSubject} from '../assessor/unit-assessor.ts'
import {roundBadge} from './round.page.ts'
import type {RoundRow} from './round.store.ts'
import {appraisalsPath, roundName, roundPath, roundSubject, roundsPath} from './round.ts'

export type RoundsRead = {
  year: number
  years: readonly number[]
  rounds: readonly RoundRow[]
  /** The reader's own forms; null if the account belongs to no official. */
  own: readonly AppraisalRow[] | null
}

/** `/appraisal`: the reader's own forms, and the rounds of a fiscal year. */
export function roundsPage({year, years, rounds, own}: RoundsRead, reader: PageReader) {
  const {ability, t} = reader
  const canEdit = canSome(ability, 'edit', roundSubject)
  const menu = [
    {
      shown: canSome(ability, 'assess', 'AppraisalShare'),
      label: 'appraisal.toAssess',
      href: assessmentsPath,
      icon: 'clipboard',
    },
    {shown: canSome(ability, 'review', 'Appraisal'), label: 'appraisal.toReview', href: reviewsPath, icon: 'eye'},
    {
      shown: canSome(ability, 'edit', unitAssessorSubject),
      label: 'unitAssessor.many',
      href: assessorsPath,
      icon: 'people',
    },
  ]
  return {
    ...pageHead(t('appraisalRound.many')),
    lead: t(own === null ? 'appraisalRound.listLead' : 'appraisalRound.ownLead'),
    add: canEdit ? `${roundsPath}/new` : null,
    menu: menu.filter(({shown}) => shown).map(({label, href, icon}) => ({label: t(label), href, icon})),
    own: (own ?? []).map((form) => ({
      id: form.id,
      href: formPath(form.id),
      round: roundName({...form, number: form.roundNumber}, reader),
      startsOn: form.startsOn,
      endsOn: form.endsOn,
      badge: formBadge(form, reader),
    })),
    tabsLabel: t('appraisalRound.field.fiscalYear'),
    tabs: years.map((each) => ({
      label: t('appraisalRound.year', {year: each}),
      href: `${appraisalsPath}?year=${each}`,
      current: each === year,
    })),
    items: rounds.map((round) => ({
      id: round.id,
      href: roundPath(round.id),
      name: roundName(round, reader),
      unit: round.unitName,
      startsOn: round.startsOn,
      endsOn: round.endsOn,
      badge: roundBadge(round, reader),
    })),
    next: null,
    total: rounds.length,
    empty: {
      why: t('appraisalRound.none', {year}),
      todo: canEdit ? t('appraisalRound.noneTodo') : null,
      action: canEdit ? {label: t('appraisalRound.make.title'), href: `${roundsPath}/new`} : null,
    },
  }
}
