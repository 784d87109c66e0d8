// Checks that a person who has left a post can no longer read its pages or sign for it, and is not named in new
// documents.
import {extractComparableText} from '../office.ts'
import {createRecheckSchedule, defineSimulationCheck} from './check.ts'

const isRefusal = (status: number) => [401, 403, 404].includes(status)

export const formerPostHolderAccessCheck = defineSimulationCheck({
  name: '3 former posts',
  compares: ['pages refused', 'pages of successors', 'signatures refused', 'names in papers'],
  begin(office, compare) {
    const {model} = office
    const tried = new Set<string>()
    const isDue = createRecheckSchedule()
    let checked = 0
    return async () => {
      const waiting = await office.db
        .selectFrom('decision')
        .select(['id', 'version'])
        .where('state', '=', 'open')
        .execute()
      for (const person of model.gone) {
        const {post, name, stays} = person
        if (!isDue(stays.at(-1) ?? person)) continue
        const client = await office.formerHolderClient(person)
        const pages = model.pagesOfPost.filter((page) => page.post === post)
        for (const [at, {href}] of pages.entries()) {
          // Try most pages only once for each person who has left a position. Two kinds are retried at every check: the
          // first page in the position's list, and the pages of unfinished work.
          const key = `${name} ${stays.length} ${href}`
          const isCurrent = at === 0 || model.matters.has(href)
          if (tried.has(key) && !isCurrent) continue
          compare(
            'pages refused',
            `${href} to the former ${post}`,
            isRefusal((await client.getJson(href)).status),
            true,
          )
          if (!tried.has(key) && isCurrent && model.holders.has(post))
            compare(
              'pages of successors',
              `${href} to the ${post}`,
              (await (await office.client(post)).getJson(href)).status,
              200,
            )
          tried.add(key)
        }
        const forms = [
          ...waiting.map(({id, version}) => ({path: `/decisions/${id}/signature`, outcome: 'approve', version})),
          ...[...model.matters.keys()]
            .filter((href) => href.startsWith('/personnel/leave/'))
            .map((href) => ({path: `${href}/decision`, outcome: 'approve', version: 1})),
        ]
        for (const {path, ...fields} of forms)
          compare(
            'signatures refused',
            `${path} by the former ${post}`,
            isRefusal((await client.postJson(path, fields)).status),
            true,
          )
      }
      for (const {href, text, mustNotName} of model.papers.slice(checked))
        for (const {name, post} of mustNotName) {
          const passage = new RegExp(`.{0,60}${extractComparableText(name)}.{0,40}`).exec(text)?.[0]
          compare('names in papers', `${href} names the former ${post}`, passage, undefined)
        }
      checked = model.papers.length
    }
  },
})
