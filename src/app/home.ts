// The first page, 'Today'. It collects the tasks of all modules through their hooks.

import {type Deps, type Module, modulesFor} from '#core'
import {decisionsPath, requestsToSign} from '#services/approvals'
import {readSetting} from '#services/settings'
import {availableTasks, openFirstSteps} from '#services/tasks'
import {type Ctx, entriesFor, show, translatorFor, wantsJson} from '#web'
import {fieldsForPrograms} from './home-json.ts'
import {releasedCards} from './home-json-cards.ts'
import {paperForms} from './paper-forms.ts'
import {shortcutsFor} from './shortcuts.ts'
import {rememberCounts} from './task-counts.ts'
import {todayPage} from './today.page.ts'

export const home: Module = {
  name: 'home',
  pages: {
    under: [''],
    read: async () => (router, deps) => void router.get('/', (ctx) => showHome(ctx, deps)),
  },
  paperForms,
  nav: [{label: 'layout.today', href: '/', group: 'work', order: 1, under: ['/line', '/new-year'], shows: () => true}],
}

/**
 * Returns whether the office has set the date on which its records begin. Offices without that setting were already
 * using Mukda before the setup checklists existed.
 */
const isNewOffice = async ({db, clock}: Deps): Promise<boolean> =>
  (await readSetting(db, 'records.office', clock.today())) !== ''

async function showHome(ctx: Ctx, deps: Deps): Promise<void> {
  const {lang, caller} = ctx.state
  const {tasks, incomplete} = await availableTasks(deps, caller)
  const entries = entriesFor(deps, caller)
  const reader = {actor: caller.actor, today: deps.clock.today(), lang, t: translatorFor(ctx)}
  const firstSteps = await openFirstSteps(deps, caller, () => isNewOffice(deps), reader.t)
  const openSteps = firstSteps.flatMap(({rows}) => rows.flatMap(({href, isDone}) => (isDone ? [] : href)))
  const counted = entries.find(({href}) => href === ctx.query.counted) ?? null
  const page = {
    ...todayPage({tasks, entries, openSteps, counted}, reader),
    shortcuts: counted ? [] : shortcutsFor(caller, tasks, reader.t),
    firstSteps: counted ? [] : firstSteps,
    hasYearCalendar: modulesFor(deps, caller).some(({name}) => name === 'duties'),
    incomplete,
  }
  if (!wantsJson(ctx)) {
    rememberCounts(ctx, deps, tasks)
    return show(ctx, deps, 'home', page)
  }
  const [toSign = null] = tasks.some(({href}) => href === decisionsPath) ? await requestsToSign(deps, caller) : []
  const cards = releasedCards({tasks, toSign, entries, firstSteps}, reader)
  show(ctx, deps, 'home', {...page, ...cards, ...(await fieldsForPrograms(ctx, deps, tasks))})
}
