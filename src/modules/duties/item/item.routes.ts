import {can, type Deps} from '#core'
import {filesForMany} from '#services/files'
import {historyModel, timelineFor} from '#services/history'
import {livePagesOf} from '#services/live-pages'
import {formatDay} from '#thai'
import {type Ctx, callout, fact, type Routes, show} from '#web'
import {dutyName, evidenceOf} from '../duty.store.ts'
import {type EvidenceTable, evidencePath, evidenceSubject, itemPath, itemSubject} from '../duty.ts'
import {doubtOf} from '../list/doubt.ts'
import {isFixed} from '../list/list.actions.ts'
import {isListed} from '../list/list.ts'
import {gapOf} from '../pmqa/standing.ts'
import {works} from '../works.ts'
import {type OpenedItem, openedItem, sectionsOf} from '../year/opened.ts'
import {completionsOf} from './completion.ts'
import {hasOwnAnswer} from './item-form.routes.ts'
import {standingOfItem} from './standing.store.ts'
import {itemRows} from './standing.ts'

export function itemRoutes(router: Routes, deps: Deps): void {
  router.get(itemPath(':id'), (ctx) => showItem(ctx, deps))
}

function linksOf({item, may, t, deps}: OpenedItem, shown: readonly EvidenceTable[], own: boolean, rewords: boolean) {
  const {id, state} = item
  const answers = may.answer && state !== 'dropped'
  const canEdit = may.keep && state !== 'dropped'
  const offered = livePagesOf(deps).has(item.page ?? '') && !shown.some(({page}) => page === item.page)
  const first = state === 'open' && shown.length === 0 && !own
  const link = (shows: boolean, name: string, next = false) =>
    shows ? [{name, label: t(`dutyItem.way.${name}`), href: `${itemPath(id)}/${name}`, next}] : []
  return [
    ...link(answers, 'page', state === 'open' && offered && !own),
    ...link(answers, 'file', first && !offered),
    ...link(answers, 'link', first && !offered),
    ...link(answers && !own, 'answer', state === 'open' && !first),
    ...link(canEdit, 'edit', state === 'open' && item.ownerId === null),
    ...link(canEdit && state === 'open', 'waiver'),
    ...link(answers && state === 'waived', 'reopening'),
    ...link(rewords, 'wording'),
    ...link(rewords && isListed(item), 'removal'),
  ]
}

async function evidenceShown({deps, caller, duty, may, t, item}: OpenedItem, rows: readonly EvidenceTable[]) {
  const answers = can(caller.ability, 'answer', itemSubject, item)
  const ids = rows.flatMap(({id, withdrawnOn}) => (answers || !withdrawnOn ? id : []))
  const files = await filesForMany(deps, evidenceSubject, ids, t)
  const pages = livePagesOf(deps)
  return rows.map(({id, form, title, url, page, fiscalYear, onDay, withdrawnOn, reason, recordedByName}) => {
    const isFrozen = duty.closedOn !== null && item.state !== 'dropped'
    const gone = form === 'page' && !isFrozen && !pages.has(page ?? '')
    const about = form === 'page' ? (isFrozen ? 'frozen' : gone ? 'gone' : 'live') : form
    return {
      ...{id, form, title, url, onDay, withdrawnOn, reason, gone},
      href: form === 'page' && !gone && !withdrawnOn ? evidencePath(id) : null,
      note: t(`dutyItem.about.${about}`, {
        day: onDay,
        by: recordedByName,
        year: fiscalYear ?? '',
        closedOn: duty.closedOn ?? '',
      }),
      files: files.get(id) ?? [],
      withdraw: may.answer && !withdrawnOn && item.state !== 'dropped' ? `${itemPath(item.id)}/withdrawal/${id}` : null,
    }
  })
}

/** Which record has finished the item, or will. A name that no module knows finishes nothing. */
function recordNotice({item: {doneBy, recordOn, state}, deps, t}: OpenedItem) {
  if (!completionsOf(deps.modules).some(([name]) => name === doneBy)) return null
  if (!recordOn && state !== 'open') return null
  const text = t(recordOn ? 'dutyItem.byRecord' : 'dutyItem.awaitsRecord', {record: t(`dutyItem.record.${doneBy}`)})
  return callout(recordOn ? 'good' : 'info', null, text)
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await openedItem(ctx, deps)
  const {item, duty, caller, lang, t, above} = opened
  const {id, code, state, answer, reason} = item
  const [standing, rows, section, history] = await Promise.all([
    standingOfItem(deps.db, id),
    evidenceOf(deps.db, 'itemId', id),
    works[item.kind]?.item?.(opened, item),
    timelineFor(deps, caller, itemSubject, id, lang, 5),
  ])
  const [row] = itemRows([standing], deps.clock.today(), t)
  const fieldFact = (name: string, value: string | null, note: string | null = null) =>
    value ? [fact(t(`dutyItem.field.${name}`), value, {note})] : []
  const met: string[] = JSON.parse(item.met)
  const shown = rows.filter(({withdrawnOn}) => !withdrawnOn)
  const rewords = opened.may.keep && !gapOf(item) && !(await isFixed(deps.db, duty))
  show(ctx, deps, 'duties/item', {
    ...{id, code, state, answer, reason},
    version: item.version,
    title: `${code} ${item.title}`,
    crumbs: [...above.slice(0, -1), {label: code, href: null}],
    lead: dutyName(duty, t),
    badge: row?.badge ?? null,
    demands: (JSON.parse(item.demands) as string[]).map((text) => ({text, met: met.includes(text)})),
    doubt: doubtOf(duty, t),
    record: recordNotice(opened),
    evidence: await evidenceShown(opened, rows),
    ...sectionsOf(section, linksOf(opened, shown, await hasOwnAnswer(deps.db, opened), rewords)),
    facts: [
      ...fieldFact('owner', standing.owner ?? t('dutyItem.nobody'), standing.owner && (row?.lacks ?? null)),
      ...fieldFact('dueOn', formatDay(item.dueOn, lang, 'long')),
      ...fieldFact('doneOn', item.doneOn && formatDay(item.doneOn, lang, 'long')),
      ...fieldFact('reason', reason),
    ],
    ...historyModel(history),
  })
}
