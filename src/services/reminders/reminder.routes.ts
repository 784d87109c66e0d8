import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {reminderList} from './reminder.list.ts'

export const reminderRoutes: PageRouteRegistrar = (router, deps) => serveList(router, deps, reminderList)
