// Checks a file of "regente bench chaos --history FILE" with Porcupine:
//
//	go mod init check && go get github.com/anishathalye/porcupine && go run check-history.go FILE
package main

import (
	"bufio"
	"fmt"
	"math"
	"os"
	"regexp"
	"strconv"

	"github.com/anishathalye/porcupine"
)

type input struct{ sale, function string }

var line = regexp.MustCompile(`{:process (\d+), :type :(\w+), :f :(\w+), :value (.+), :sale "(.+)", :time (\d+)}`)

func main() {
	file, err := os.Open(os.Args[1])
	if err != nil {
		panic(err)
	}
	begun := map[string]int{} // the request of each process
	var history []porcupine.Operation
	for lines := bufio.NewScanner(file); lines.Scan(); {
		field := line.FindStringSubmatch(lines.Text())
		if field == nil { // a count of all sales
			continue
		}
		process, _ := strconv.Atoi(field[1])
		time, _ := strconv.ParseInt(field[6], 10, 64)
		if field[2] == "invoke" {
			begun[field[1]] = len(history)
			history = append(history, porcupine.Operation{ClientId: process, Call: time,
				Input: input{field[5], field[3]}, Output: "", Return: math.MaxInt64})
		} else if field[2] == "ok" {
			history[begun[field[1]]].Output, history[begun[field[1]]].Return = field[4], time
		}
	}
	sale := porcupine.Model{
		Partition: func(all []porcupine.Operation) (parts [][]porcupine.Operation) {
			bySale := map[string][]porcupine.Operation{}
			for _, each := range all {
				bySale[each.Input.(input).sale] = append(bySale[each.Input.(input).sale], each)
			}
			for _, part := range bySale {
				parts = append(parts, part)
			}
			return parts
		},
		Init: func() interface{} { return "0" },
		Step: func(state, in, out interface{}) (bool, interface{}) {
			if in.(input).function == "read" {
				return out == state, state
			}
			return out == "" || out == "["+state.(string)+" 1]", "1"
		},
	}
	fmt.Println("linearizable:", porcupine.CheckOperations(sale, history))
}
