export const office = {
  whenWhere: (day: string, timeAndPlace: string) => `วันที่ ${day} ${timeAndPlace}`,
  openingReason: 'เปิดรับเรื่องร้องเรียนทางเว็บไซต์',
}
