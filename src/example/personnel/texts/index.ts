import {chooseDemoTextsByLanguage} from '../../language.ts'
import {files as englishFiles} from './en/files.ts'
import {orders as englishOrders} from './en/orders.ts'
import {files as thaiFiles} from './th/files.ts'
import {orders as thaiOrders} from './th/orders.ts'

export const filesText = chooseDemoTextsByLanguage(thaiFiles, englishFiles)
export const ordersText = chooseDemoTextsByLanguage(thaiOrders, englishOrders)
