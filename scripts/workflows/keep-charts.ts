import { copyPublishedCharts } from './published-charts.ts'

const [site, folder] = process.argv.slice(2)
if (!site || !folder) throw new Error('usage: keep-charts SITE_URL FOLDER')

const kept = (await copyPublishedCharts(site, folder)).join(', ') || 'none'
console.log(`::warning::Not all charts could be downloaded. Kept from the published site: ${kept}.`)
