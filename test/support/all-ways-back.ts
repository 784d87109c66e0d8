import {readdirSync} from 'node:fs'
import type {WayBack} from './ways-back/way-back.ts'

const lists = await Promise.all(readdirSync('test/support/ways-back').map((file) => import(`./ways-back/${file}`)))

export const ways: Record<string, WayBack> = Object.assign({}, ...lists.flatMap((list) => Object.values(list)))
