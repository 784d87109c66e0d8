// Sends each form that was met: first emptied, then as it stands on its page.
import {get, json, post, withCookies} from './client.ts'
import type {FoundForm} from './crawler.ts'
import {awaitIdle, type Demo} from './demo.ts'
import {type Form, formsIn, localPath} from './html.ts'
import type {Recorder, Request} from './recorder.ts'
import {routeMatcher} from './routes.ts'

/** These would sign somebody out or take his roles away. */
const leftOut = /^\/(sign-out|demo\/sign-in|account\/sessions)|^\/accounts\/.*\/(closure|revocation|factor-resets?)\b/

/** What takes a record away, or changes everybody's pages, is sent when the other forms have had their turn. */
function turnOf({form}: FoundForm): number {
  if (/^\/(accounts?|settings)\b/.test(form.action)) return 3
  if (/\/(removal|cancellation|withdrawal|recall|end|ending|closure|closing)$/.test(form.action)) return 2
  return form.fields.every(({fixed}) => fixed) ? 1 : 0
}

/** @returns the routes that were sent to */
export async function sendForms(recorder: Recorder, forms: FoundForm[], routes: string[], demo: Demo) {
  const routeOf = routeMatcher(routes)
  const sent = new Set<string>()

  /** @returns whether the form was accepted */
  async function send(request: Request, form: Form): Promise<boolean> {
    const answer = await post(request.user, form)
    await recorder.add(request, answer)
    if (answer.status >= 400) return false
    await awaitIdle(demo)
    const next = answer.headers.location && localPath(answer.headers.location, form.action)
    if (!next) return true
    const page = await get(withCookies(request.user, answer), next)
    await recorder.add({...request, variant: `${request.variant}, next page`}, page)
    return true
  }

  for (const found of forms.toSorted((a, b) => turnOf(a) - turnOf(b))) {
    const {action} = found.form
    if (leftOut.test(action)) continue
    const request = {user: found.user, route: `POST ${routeOf(action)}`, address: action}
    sent.add(routeOf(action))
    let form = await reload(found)
    // The hidden fields stay, or the answer would be about the version and not about the fields.
    const empty = {...form, fields: form.fields.filter(({fixed}) => fixed)}
    if (await send({...request, variant: 'empty'}, empty)) {
      if (empty.fields.length === form.fields.length) continue
      // The values are those from before it was emptied, with the version that it has now.
      const fresh = (await reload(found)).fields.filter(({fixed}) => fixed)
      form = {...form, fields: [...fresh, ...form.fields.filter(({fixed}) => !fixed)]}
    } else await recorder.add({...request, variant: 'empty, JSON'}, await post(found.user, empty, json))
    await send({...request, variant: 'as it stands'}, form)
  }
  return sent
}

/** The form as its page shows it now; as it was met, if an earlier form has taken it away. */
async function reload({user, page, form}: FoundForm): Promise<Form> {
  const forms = formsIn((await get(user, page)).body.toString(), page)
  return forms.find(({method, action}) => method === 'POST' && action === form.action) ?? form
}
