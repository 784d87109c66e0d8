// Access tokens for the mail server. Nodemailer's own client lacks the client credentials grant that Microsoft 365 uses.
import {z} from 'zod'
import type {MailConfig} from '#core'
import {minuteMs} from '#lib'

type Client = NonNullable<MailConfig['oauth']>
type Token = {value: string; expires: number}

/**
 * Thrown when no OAuth access token could be obtained. `answer` is the provider's error code. The error description is
 * discarded, because it may quote the request.
 */
export class MailTokenError extends Error {
  answer: string | null = null
}

const tokenResponseSchema = z.object({access_token: z.string().min(1), expires_in: z.coerce.number().catch(0)})
const errorResponseSchema = z.object({error: z.string().regex(/^[a-z_]{1,24}$/)})

const tokens = new WeakMap<Client, Promise<Token | null>>()

export const clearCachedMailToken = (client: Client) => tokens.delete(client)

/** Returns an OAuth access token, which is cached for all connections until a minute before it expires. */
export function getMailAccessToken(client: Client, timeoutMs: number): Promise<Token> {
  const signal = AbortSignal.timeout(timeoutMs)
  const token = Promise.resolve(tokens.get(client)).then((last) =>
    last && last.expires > Date.now() ? last : requestToken(client, signal),
  )
  const settled = token.catch(() => null)
  tokens.set(client, settled)
  return token
}

async function requestToken({url, id, secret, refreshToken}: Client, signal: AbortSignal): Promise<Token> {
  const grant: Record<string, string> = refreshToken
    ? {grant_type: 'refresh_token', refresh_token: refreshToken}
    : {grant_type: 'client_credentials', scope: 'https://outlook.office365.com/.default'}
  const body = new URLSearchParams({client_id: id, client_secret: secret, ...grant})
  // A redirect would carry the secret elsewhere.
  const answer = await fetch(url, {method: 'POST', body, redirect: 'error', signal})
    .then((response) => response.json())
    .catch(() => null)
  const {data} = tokenResponseSchema.safeParse(answer)
  if (!data)
    throw Object.assign(new MailTokenError(), {answer: errorResponseSchema.safeParse(answer).data?.error ?? null})
  return {value: data.access_token, expires: Date.now() + data.expires_in * 1000 - minuteMs}
}
