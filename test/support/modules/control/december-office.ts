import type {ExecutionContext} from 'ava'
import {setUpAuditOffice} from '../audit/audit-office.ts'
import {setUpInternalControlOffice} from './control.ts'

export const setUpControlOfficeInDecember = async (t: ExecutionContext) =>
  setUpInternalControlOffice(t, await setUpAuditOffice(t, {today: '2026-12-10'}))

export const listFieldsInErrorSummary = (html: string) => [...html.matchAll(/href="#f-(\w+)/g)].map(([, name]) => name)
