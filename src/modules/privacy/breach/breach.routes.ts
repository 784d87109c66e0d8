import {canSome, type Deps} from '#core'
import {codeOf, notFound} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes, plainList} from '#services/lists'
import {formatInstant} from '#thai'
import {type Ctx, loadById, panelsOf, type Routes, show, translatorFor} from '#web'
import {privacyCrumb} from '../privacy.ts'
import {breachBadge, breachCrumbs, breachPage} from './breach.page.ts'
import {noticeTemplate, tellingTemplate} from './breach.papers.ts'
import {breaches} from './breach.store.ts'
import {breachesPath, breachPath, breachSubject} from './breach.ts'
import {breachFormRoutes} from './breach-form.routes.ts'

const one = breachPath(':id')

export function breachRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, breachList(deps))
  breachFormRoutes(router, deps)
  router.get(one, (ctx) => showBreach(ctx, deps))
  for (const [name, paper] of Object.entries({notice: noticeTemplate, telling: tellingTemplate}))
    router.get(`${one}/papers/${name}`, async (ctx) => {
      const {id, destroyedOn, notifiedAt, toldOn} = await loadById(deps, breaches, 'know')(ctx)
      if (destroyedOn) throw notFound()
      await showIssued(ctx, deps, paper, id, {drafting: !(name === 'notice' ? notifiedAt : toldOn)})
    })
}

const breachList = (deps: Deps) =>
  plainList(deps, {
    path: breachesPath,
    messages: 'dataBreach',
    lead: 'dataBreach.lead',
    allows: (ability) => canSome(ability, 'know', breachSubject),
    async items({ability, lang, t}) {
      const rows = await breaches.all(deps.db, ability).orderBy('knownAt', 'desc').execute()
      return rows.map((row) => ({
        href: breachPath(row.id),
        name: row.title,
        known: formatInstant(row.knownAt, lang),
        risk: t(`dataBreach.risk.${row.risk}`),
        badge: breachBadge(row, deps, t),
      }))
    },
    head: 'dataBreach.field.title',
    columns: [
      {label: 'dataBreach.field.knownAt', of: ({known}) => known, as: 'nowrap'},
      {label: 'dataBreach.field.risk', of: ({risk}) => risk},
      {label: 'privacy.state', of: ({badge}) => badge},
    ],
    above: (t) => [privacyCrumb(t)],
    add: {
      path: `${breachesPath}/new`,
      label: 'dataBreach.step.new.title',
      allows: (ability) => canSome(ability, 'edit', breachSubject),
    },
  })

async function showBreach(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadById(deps, breaches, 'know')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    const title = `${t('dataBreach.one')} ${codeOf(id)}`
    return showDestroyed(ctx, deps, {subject: breachSubject, id, title, above: breachCrumbs(t), destroyedOn})
  }
  const [page, files, panels, history] = await Promise.all([
    breachPage(deps, row, caller.ability, lang),
    filesFor(deps, breachSubject, row.id, translatorFor(ctx)),
    panelsOf(deps, caller, {subject: breachSubject, id: row.id}, lang),
    timelineFor(deps, caller, breachSubject, row.id, lang),
  ])
  show(ctx, deps, 'privacy/record', {...page, files, panels, history: history.events})
}
