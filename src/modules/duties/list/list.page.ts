// Describes in sentences how a changed checklist would affect a duty year's items.
import {collectYearlyReportGenerators} from '#services/live-pages'
import type {DutyItemTable} from '../duty.ts'
import type {DutyPageContext} from '../kind-hooks.ts'
import {listDisclosures} from '../openness/disclosure.store.ts'
import {type ChecklistChanges, type ChecklistItem, normaliseItemTitle} from './list.ts'

export async function describeChecklistChanges(
  {deps, duty, t}: DutyPageContext,
  {added, kept, gone}: ChecklistChanges,
): Promise<string[]> {
  const editions = await listDisclosures(deps.db, 'dutyId', duty.id)
  const published = new Set(editions.flatMap(({state, itemId}) => (state === 'standing' ? itemId : [])))
  const say = (what: string, {code, title}: {code: string; title: string}) => t(`duty.change.${what}`, {code, title})
  const sentence = (item: DutyItemTable, ...parts: (string | false)[]) =>
    [...parts, published.has(item.id) && t('duty.change.public')].filter(Boolean).join(' · ')
  const livePages = collectYearlyReportGenerators(deps)
  const describePage = ({page, yearsBack}: ChecklistItem) =>
    livePages.has(page ?? '') &&
    t('duty.change.usesPage', {title: t(`live.${page}`), year: duty.fiscalYear - yearsBack})
  const changed = kept.filter(
    ({item, listed, otherwise}) => otherwise || item.code !== listed.code || item.page !== listed.page,
  )
  const sentences = [
    ...added.map((listed) => say('added', listed)),
    ...changed.map(({item, listed, otherwise}) =>
      sentence(
        item,
        say(otherwise ? 'changed' : item.code === listed.code ? 'page' : 'renumbered', listed),
        (item.code !== listed.code || normaliseItemTitle(item.title) !== normaliseItemTitle(listed.title)) &&
          say('was', item),
        normaliseItemTitle(item.title) !== normaliseItemTitle(listed.title) && describePage(listed),
        item.page !== null && listed.page === null && t('duty.change.noPage'),
      ),
    ),
    ...gone.map((item) => sentence(item, say('gone', item), item.page !== null && t('duty.change.noPage'))),
  ]
  const losesPage = (text: string) => text.includes(t('duty.change.noPage'))
  return [...sentences.filter(losesPage), ...sentences.filter((text) => !losesPage(text))]
}
