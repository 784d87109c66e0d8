import type {Deps} from '#core'
import {type Ctx, done, type Submission} from '#web'
import {receiveTable} from './sent/sent.actions.ts'

type Received = Awaited<ReturnType<typeof receiveTable>>

/** The part of a form that hands its table to the import of this kind, which decides where it leads. */
export const receiving = <R, I>(
  deps: Deps,
  kind: string,
  about?: (record: R, input: I) => Parameters<typeof receiveTable>[3],
) => ({
  handle: (record: R, input: I, {ctx}: Submission) => receiveTable(ctx, deps, kind, about?.(record, input)),
  respond: ({location, flash, created}: Received, _: R, ctx: Ctx) => done(ctx, location, flash, created),
})
