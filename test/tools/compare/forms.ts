// Submits every form that the crawler found: first empty, then with its prefilled values.
import {jsonMimeType, sendGet, sendPost, withCookies} from './client.ts'
import type {CrawledForm} from './crawler.ts'
import {type RunningDemo, waitUntilDemoIdle} from './demo.ts'
import {type ParsedForm, parseHtmlForms, resolveLocalLink} from './html.ts'
import type {HttpResponseRecorder, RecordedRequest} from './recorder.ts'
import {createRouteMatcher} from './routes.ts'

/** Matches the forms that are skipped, because they would sign a user out or revoke a user's roles. */
const leftOut = /^\/(sign-out|demo\/sign-in|account\/sessions)|^\/accounts\/.*\/(closure|revocation|factor-resets?)\b/

/** Returns a form's rank in the submission order. Forms that remove a record or affect every user's pages go last. */
function turnOf({form}: CrawledForm): number {
  if (/^\/(accounts?|settings)\b/.test(form.action)) return 3
  if (/\/(removal|cancellation|withdrawal|recall|end|ending|closure|closing)$/.test(form.action)) return 2
  return form.fields.every(({fixed}) => fixed) ? 1 : 0
}

/** Submits the forms, records the responses, and returns the routes that were posted to. */
export async function submitFoundForms(
  recorder: HttpResponseRecorder,
  forms: CrawledForm[],
  routes: string[],
  demo: RunningDemo,
) {
  const routeOf = createRouteMatcher(routes)
  const sent = new Set<string>()

  /**
   * Submits one form and records the response and the page that it redirects to. Returns whether the form was accepted.
   */
  async function send(request: RecordedRequest, form: ParsedForm): Promise<boolean> {
    const answer = await sendPost(request.user, form)
    await recorder.add(request, answer)
    if (answer.status >= 400) return false
    await waitUntilDemoIdle(demo)
    const next = answer.headers.location && resolveLocalLink(answer.headers.location, form.action)
    if (!next) return true
    const page = await sendGet(withCookies(request.user, answer), next)
    await recorder.add({...request, variant: `${request.variant}, next page`}, page)
    return true
  }

  for (const found of forms.toSorted((a, b) => turnOf(a) - turnOf(b))) {
    const {action} = found.form
    if (leftOut.test(action)) continue
    const request = {user: found.user, route: `POST ${routeOf(action)}`, address: action}
    sent.add(routeOf(action))
    let form = await reload(found)
    // The empty submission still includes the hidden fields. Without the hidden record version, the server would report
    // an edit conflict instead of validating the fields.
    const empty = {...form, fields: form.fields.filter(({fixed}) => fixed)}
    if (await send({...request, variant: 'empty'}, empty)) {
      if (empty.fields.length === form.fields.length) continue
      // Combines the form's original values with its current hidden fields, which include the new version.
      const fresh = (await reload(found)).fields.filter(({fixed}) => fixed)
      form = {...form, fields: [...fresh, ...form.fields.filter(({fixed}) => !fixed)]}
    } else await recorder.add({...request, variant: 'empty, JSON'}, await sendPost(found.user, empty, jsonMimeType))
    await send({...request, variant: 'as it stands'}, form)
  }
  return sent
}

/**
 * Fetches the form from its page again. Falls back to the form as first found, if an earlier submission has removed it.
 */
async function reload({user, page, form}: CrawledForm): Promise<ParsedForm> {
  const forms = parseHtmlForms((await sendGet(user, page)).body.toString(), page)
  return forms.find(({method, action}) => method === 'POST' && action === form.action) ?? form
}
