import {type PageRouteRegistrar, pageHead, show, translatorFor} from '#web'
import {loadNewYearSteps} from './steps.store.ts'

export const newYearRoutes: PageRouteRegistrar = (router, deps) => {
  router.get('/new-year', async (ctx) => {
    const t = translatorFor(ctx)
    const {year, steps} = await loadNewYearSteps(deps, ctx.state.caller)
    const years = {year: String(year), lastYear: String(year - 1)}
    const groups = [...Map.groupBy(steps, ({group}) => group)].map(([group, some]) => ({
      title: t(`newYear.group.${group}`),
      rows: some.map(({name, href, state, number}, at) => ({
        name,
        state,
        place: at + 1,
        label: t(`newYear.step.${name}.label`, years),
        note: t(state === 'open' ? `newYear.step.${name}.about` : `newYear.state.${state}`, {number}),
        href,
        isDone: state === 'done',
      })),
    }))
    const lead = t(steps.length > 0 ? 'newYear.lead' : 'newYear.none')
    show(ctx, deps, 'new-year', {...pageHead(t('newYear.title', years)), year, lead, groups})
  })
}
