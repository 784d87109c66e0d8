// The first page, 'Today'. It collects the tasks of all modules through their hooks.

import {type Deps, listEnabledModules, type Module} from '#core'
import {isFormerOfficial} from '#services/accounts'
import {readSetting} from '#services/settings'
import {buildTaskQueue, collectAvailableTasks, listIncompleteSetupChecklists} from '#services/tasks'
import {type Ctx, listNavEntries, show, translatorFor} from '#web'
import {buildHomeShortcuts} from './shortcuts.ts'
import {cacheNavCounts} from './task-counts.ts'
import {isInMenu, todayPage} from './today.page.ts'

export const home: Module = {
  name: 'home',
  pages: {
    under: [''],
    read: async () => (router, deps) => void router.get('/', (ctx) => showHome(ctx, deps)),
  },
  nav: [
    {
      label: 'layout.today',
      href: '/',
      group: 'work',
      order: 1,
      under: ['/line', '/new-year', '/reminders'],
      shows: () => true,
    },
  ],
}

/**
 * Returns whether the office has set the date on which its records begin. Offices without that setting were already
 * using Mukda before the setup checklists existed.
 */
const isNewOffice = async ({db, clock}: Deps): Promise<boolean> =>
  (await readSetting(db, 'records.office', clock.today())) !== ''

async function showHome(ctx: Ctx, deps: Deps): Promise<void> {
  const {lang, caller} = ctx.state
  const {tasks, incomplete} = await collectAvailableTasks(deps, caller)
  const entries = listNavEntries(deps, caller)
  const reader = {actor: caller.actor, today: deps.clock.today(), lang, t: translatorFor(ctx)}
  const hasLeft = isFormerOfficial(caller.ability)
  const firstSteps = hasLeft ? [] : await listIncompleteSetupChecklists(deps, caller, () => isNewOffice(deps), reader.t)
  const openSteps = firstSteps.flatMap(({rows}) => rows.flatMap(({href, isDone}) => (isDone ? [] : href)))
  const counted = entries.find(({href}) => href === ctx.query.counted) ?? null
  const data = {
    tasks,
    queue: buildTaskQueue(tasks, reader.today),
    entries,
    openSteps,
    counted,
    group: typeof ctx.query.group === 'string' && ctx.query.group ? ctx.query.group : null,
  }
  const isNarrowed = counted !== null || data.group !== null
  const shortcuts = isNarrowed ? [] : buildHomeShortcuts(caller, tasks, reader.t)
  cacheNavCounts(ctx, deps, data)
  show(ctx, deps, 'home', {
    ...todayPage(data, reader),
    hasLeft,
    shortcuts: shortcuts.filter(({href}) => !isInMenu(href, entries)),
    firstSteps: isNarrowed ? [] : firstSteps,
    hasYearCalendar: !hasLeft && listEnabledModules(deps, caller).some(({name}) => name === 'duties'),
    incomplete,
  })
}
