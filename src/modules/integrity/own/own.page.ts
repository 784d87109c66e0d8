import type {Translate} from '#core'
import {pageHead} from '#web'
import type {Step} from '../docket/dossier.ts'
import type {AccusedTable, DocketTable} from '../docket/tables.ts'
import {type Own, ownPath} from './own.ts'

/** `due`: the last days of what he may still do. */
export type Served = {docket: DocketTable; who: AccusedTable; own: Own[]; due: {name: string; lastDay: string}[]}

function outcomeOf(step: Step, who: AccusedTable, t: Translate): string | null {
  if (step.kind === 'discharged' || step.kind === 'appeal-decided')
    return t(`dockets.own.outcome.${step.details.outcome}`)
  const opinion = step.kind === 'inquiry-reported' && step.details.opinions.find(({accusedId}) => accusedId === who.id)
  return opinion ? t(`dockets.own.guilt.${opinion.guilt}`) : null
}

/** Of the docket itself it tells only the reference, which stands on his papers. */
export function ownPage(served: readonly Served[], documents: ReadonlySet<string>, t: Translate) {
  return {
    ...pageHead(t('dockets.own.title')),
    lead: t('dockets.own.lead'),
    matters: served.map(({docket: {reference}, who, own, due}) => ({
      title: t('docket.title', {reference}),
      due: due.map(({name, lastDay}) => ({name, lastDay, label: t(`deadline.${name}.name`)})),
      items: own.map(({step, shows}) => ({
        kind: step.kind,
        what: t(step.kind === 'inquiry-reported' ? 'dockets.own.result' : `docket.step.${step.kind}`),
        onDay: step.onDay,
        letter: shows === 'paper' ? step.letter : null,
        href: shows === 'paper' && documents.has(step.id) ? `${ownPath}/${step.id}` : null,
        outcome: shows === 'outcome' ? outcomeOf(step, who, t) : null,
      })),
    })),
    empty: {why: t('dockets.own.none'), todo: t('dockets.own.ask'), action: null},
  }
}
