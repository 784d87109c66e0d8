import type {ExecutionContext} from 'ava'
import type {Client, TestResponse} from '../../support/app.ts'
import {parseHtmlForms} from '../../tools/compare/html.ts'

type Typed = Record<string, string | string[]>

export type LinkedForm = {
  href: string
  /** Opens the page and submits its form as a browser would, with `typed` overriding the prefilled values. */
  send(typed?: Typed, files?: Parameters<Client['upload']>[2]): Promise<TestResponse>
}

const postForms = ({text}: TestResponse, path: string) =>
  parseHtmlForms(text.slice(text.indexOf('<main')), path).filter(({method}) => method === 'POST')

/** Asserts that a link leads to an anchor that exists, or else to a page with a form. */
export async function assertOpensForm(t: ExecutionContext, client: Client, href: string): Promise<void> {
  const [path = '', anchor] = href.split('#')
  const page = await client.get(path)
  if (page.location) return assertOpensForm(t, client, page.location)
  t.is(page.status, 200, href)
  t.true(anchor ? page.text.includes(`id="${anchor}"`) : postForms(page, path).length > 0, `${href} opens no form`)
}

/**
 * Returns a handle to the form at `href`. Its `send` throws if the page's main content has no form with all the given
 * fields.
 */
export const createFormSubmitterForLink = (t: ExecutionContext, client: Client, href: string): LinkedForm => ({
  href,
  async send(typed = {}, files = []) {
    const [path = ''] = href.split('#')
    const page = await client.get(path)
    if (page.location) return createFormSubmitterForLink(t, client, page.location).send(typed, files)
    t.is(page.status, 200, href)
    const form = postForms(page, path).find(({controls}) =>
      Object.keys(typed).every((name) => controls.some((each) => each.name === name)),
    )
    if (!form) throw new Error(`${href} has no form with the fields ${Object.keys(typed)}`)
    const shown = [...Map.groupBy(form.fields, ({name}) => name)].map(([name, fields]) => [
      name,
      fields.map(({value}) => value),
    ])
    const body = {...Object.fromEntries(shown), ...typed}
    const answer = await (form.multipart ? client.upload(form.action, body, files) : client.post(form.action, body))
    t.is(answer.status, 303, `${form.action}: ${mainText(answer).slice(0, 600)}`)
    return answer
  },
})

const mainText = ({text}: TestResponse) => text.slice(text.indexOf('<main')).replace(/(<[^>]*>|\s)+/g, ' ')
